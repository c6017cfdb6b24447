profiles:
  - name: public
    expires: 1h
  - name: private
    expires: epoch
    headers:
      X-Frame-Options: DENY
servers:
  - {name: shop, port: 7381, profile: public, text: Welcome to the shop}
  - {name: blog, port: 7382, profile: public, text: Welcome to the blog}
  - {name: admin, port: 7383, profile: private, text: Staff only}
