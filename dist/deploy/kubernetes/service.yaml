# The address of the servers of deployment.yaml, for an ingress with TLS.
apiVersion: v1
kind: Service
metadata: {name: revtree}
spec:
  selector: {app: revtree}
  ports: [{name: http, port: 7380, targetPort: http}]
