"""Reads, commits, watches and resumes over gRPC. The program gets the types of the tree from the server."""

import sys

import grpc
from google.protobuf import any_pb2, descriptor_pool, message_factory
from revtree.v1 import tree_pb2, tree_pb2_grpc

server, token, *certificate = sys.argv[1:]
login = [("authorization", "Bearer " + token)]


def message_class(schema):
    """Returns the class for the type that the answer of GetSchema names."""
    pool = descriptor_pool.DescriptorPool()
    for file in schema.files.file:
        pool.Add(file)
    descriptor = pool.FindMessageTypeByName(schema.type)
    if hasattr(message_factory, "GetMessageClass"):
        return message_factory.GetMessageClass(descriptor)
    return message_factory.MessageFactory(pool).GetPrototype(descriptor)  # before protobuf 4.22


def connect():
    """Returns a channel, which has TLS if the certificate of the server was given."""
    if not certificate:
        return grpc.insecure_channel(server)
    with open(certificate[0], "rb") as file:
        return grpc.secure_channel(server, grpc.ssl_channel_credentials(file.read()))


with connect() as channel:
    tree = tree_pb2_grpc.TreeStub(channel)
    Device = message_class(tree.GetSchema(tree_pb2.GetSchemaRequest(path="/devices"), metadata=login, timeout=60))

    def device(value):
        message = Device()
        assert value.Unpack(message)
        return message

    def set_vlan(vlan, **conditions):
        value = any_pb2.Any()
        value.Pack(Device(vlan=vlan))
        edit = tree_pb2.Edit(path="/devices/olt-01", patch=value)
        return tree.Commit(tree_pb2.CommitRequest(edits=[edit], **conditions), metadata=login, timeout=60)

    def next_vlan(events):
        """Returns the next event that has changes, and the VLAN after it."""
        for event in events:
            if event.WhichOneof("event"):
                return event.position, device(event.commit.changes[0].after).vlan
        raise AssertionError("the watch has ended")

    def watch(position=""):
        request = tree_pb2.WatchRequest(pattern="/devices/*")
        setattr(request, "from", position)
        events = tree.Watch(request, metadata=login, timeout=60)
        next(events)  # the position at which the watch begins
        return events

    node = tree.Get(tree_pb2.GetRequest(path="/devices/olt-01"), metadata=login, timeout=60)
    assert device(node.value).vlan == 7

    events = watch()
    read = tree_pb2.Condition(path="/devices/olt-01", etag=node.etag)
    assert set_vlan(101, require=[read]).commit.author == "python"
    last, vlan = next_vlan(events)
    assert vlan == 101
    events.cancel()

    set_vlan(102)
    assert next_vlan(watch(last))[1] == 102

    try:
        set_vlan(103, require=[read])
        raise AssertionError("an old etag was accepted")
    except grpc.RpcError as refused:
        assert refused.code() == grpc.StatusCode.ABORTED, refused

    try:
        tree.Commit(tree_pb2.CommitRequest(message="x" * (1 << 20)), timeout=60)
        raise AssertionError("a call without a token was accepted")
    except grpc.RpcError as refused:
        assert refused.code() == grpc.StatusCode.UNAUTHENTICATED, refused
