"""Reads and writes a node with the client of OpenAPI Generator. Arguments: the server's URL, and a token."""
import sys

from openapi_client import ApiClient, ApiException, Configuration, NodesApi

PATH = "/devices/olt-01"
nodes = NodesApi(ApiClient(Configuration(host=sys.argv[1].rstrip("/"), access_token=sys.argv[2])))

read = nodes.get_node_with_http_info(path=PATH, native=True)
device = read.data.to_dict()
assert device["id"] == "olt-01", device

nodes.put_node(PATH, {**device, "vlan": 101}, if_match=read.headers["ETag"])
assert nodes.get_node(path=PATH, var_field="vlan").to_dict() == 101
try:
    nodes.put_node(PATH, device, if_match=read.headers["ETag"])
    sys.exit("an outdated tag was accepted")
except ApiException as refusal:
    assert refusal.status == 412, refusal

nodes.patch_node(PATH, {"vlan": 102})
assert nodes.get_node(path="/devices").actual_instance.items[0].key == "olt-01"
assert [node.path for node in nodes.find_nodes("/devices/*", where=["vlan=102"]).items] == [PATH]
