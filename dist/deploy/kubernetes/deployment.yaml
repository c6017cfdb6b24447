# Two servers on PostgreSQL: docs/operations/deployment.md. Set the image, the public name and the store below, create the tree with
# revtree init, and put the database's password into the file db-password. Then:
#
#   revtree token ci --role write --tokens tokens
#   kubectl create secret generic revtree --from-file=tokens --from-file=db-password
#   kubectl create configmap revtree-access --from-file=dist/deploy/access.yaml
#   kubectl apply -f dist/deploy/kubernetes
#
# A token can do only what the access file grants: ci can read, until you add the paths that it may write.
apiVersion: apps/v1
kind: Deployment
metadata: {name: revtree}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  selector: {matchLabels: {app: revtree}}
  template:
    metadata: {labels: {app: revtree}}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001 # the group through which the server reads the Secret
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 45 # running requests get 30 s
      containers:
        - name: revtree
          image: registry.example/revtree:0.7.0
          args: [serve, --listen, "0.0.0.0:7380", --behind-proxy, --host, config.example, --gc,
                 --tokens, /run/revtree/tokens, --access, /run/access/access.yaml]
          env:
            - {name: REVTREE_STORE, value: "postgresql://revtree:${file:/run/revtree/db-password}@db/config"}
          ports: [{name: http, containerPort: 7380}]
          resources: {limits: {memory: 2Gi}}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          # With the default of 1 s, three slow answers would restart a busy server, or take it out of the Service.
          readinessProbe: {httpGet: {path: /readyz, port: http}, timeoutSeconds: 5}
          livenessProbe: {httpGet: {path: /livez, port: http}, timeoutSeconds: 5, initialDelaySeconds: 60}
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}} # until the pod has left the Service
          volumeMounts:
            - {name: secrets, mountPath: /run/revtree, readOnly: true}
            - {name: access, mountPath: /run/access, readOnly: true}
            - {name: tmp, mountPath: /tmp} # Java unpacks native libraries there
      volumes:
        - {name: secrets, secret: {secretName: revtree, defaultMode: 0440}} # the server refuses the default, 0644
        - {name: access, configMap: {name: revtree-access}}
        - {name: tmp, emptyDir: {}}
