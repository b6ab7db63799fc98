"""Requests as different HTTP clients send them (RFC 9110, RFC 9112)."""
import socket

HOST = b"Host: 127.0.0.1\r\n"

# Name, request, and parts of the response. The connection has to end afterwards, or stay open if the last part is OPEN.
OPEN = b""
PUT = b"PUT /kv/lists HTTP/1.1\r\n" + HOST + b"Connection: close\r\n"
CHUNKS = b"\r\n1\r\na\r\n0\r\n\r\n"
CASES = [
    ("HTTP/1.0 closes the connection", b"GET /kv/http HTTP/1.0\r\n\r\n", [b" 200 ", b"\r\n\r\na b"]),
    ("HTTP/1.0 with keep-alive", b"GET /kv/http HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n",
     [b" 200 ", b"Connection: keep-alive\r\n", OPEN]),
    ("Connection is a list", b"GET /kv/http HTTP/1.1\r\n" + HOST + b"Connection: TE, close\r\n\r\n", [b" 200 "]),
    ("an absolute address", b"GET http://127.0.0.1:1/kv/http HTTP/1.1\r\n" + HOST + b"\r\n", [b" 200 ", OPEN]),
    ("a foreign address", b"GET http://example.org/kv/http HTTP/1.1\r\n" + HOST + b"\r\n", [b" 403 ", OPEN]),
    ("an empty line before the request", b"\r\nGET /kv/http HTTP/1.1\r\n" + HOST + b"\r\n", [b" 200 ", OPEN]),
    ("lines that end with a line feed", b"GET /kv/http HTTP/1.0\n\n", [b" 200 "]),
    ("a host in upper case", b"GET /kv/http HTTP/1.1\r\nHost: LOCALHOST:80\r\n\r\n", [b" 200 ", OPEN]),
    ("HEAD has no body", b"HEAD /status HTTP/1.0\r\n\r\n", [b" 200 ", b"Date: ", b"\r\n\r\n"]),
    ("405 says what is allowed", b"POST /kv/http HTTP/1.0\r\n\r\n", [b" 405 ", b"Allow: GET, HEAD, PUT, DELETE\r\n"]),
    ("OPTIONS lists the methods", b"OPTIONS /status HTTP/1.0\r\n\r\n", [b" 200 ", b"Allow: GET, HEAD\r\n"]),
    ("a chunked body", b"PUT /kv/chunks HTTP/1.1\r\n" + HOST + b"Transfer-Encoding: chunked\r\n\r\n"
     b"3;x=y\r\na b\r\nA\r\n0123456789\r\n0\r\nTrailer: x\r\n\r\nGET /kv/chunks HTTP/1.0\r\n\r\n",
     [b" 200 ", b"\r\n\r\na b0123456789"]),
    ("a chunk without a size", b"PUT /kv/http HTTP/1.1\r\n" + HOST + b"Transfer-Encoding: chunked\r\n\r\n-1\r\nabc\r\n",
     [b" 400 "]),
    ("codings on two lines are one list", PUT + b"Transfer-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n" + CHUNKS,
     [b" 501 ", b"gzip"]),
    ("chunked twice", PUT + b"Transfer-Encoding: chunked\r\n" * 2 + CHUNKS, [b" 400 "]),
    ("chunked before another coding", PUT + b"Transfer-Encoding: chunked, gzip\r\n" + CHUNKS, [b" 400 "]),
    ("empty elements and any case", PUT + b"Transfer-Encoding: , Chunked,\r\nTransfer-Encoding:\r\n" + CHUNKS,
     [b" 200 "]),
    ("one length, repeated", PUT + b"Content-Length: 1, 1\r\nContent-Length: 01\r\n\r\na", [b" 200 "]),
    ("two lengths in a list", PUT + b"Content-Length: 1, 2\r\n\r\nab", [b" 400 "]),
    ("two values for a parameter", b"PUT /kv/lists?version=7&version=0 HTTP/1.0\r\n\r\n", [b" 400 "]),
    ("two lengths", b"PUT /kv/http HTTP/1.1\r\n" + HOST + b"Content-Length: 3\r\nContent-Length: 4\r\n\r\nabcd",
     [b" 400 "]),
    ("a length beside chunks", b"PUT /kv/http HTTP/1.1\r\n" + HOST +
     b"Content-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", [b" 400 "]),
    ("a blank before the colon", b"GET /kv/http HTTP/1.1\r\n" + HOST + b"Content-Length : 3\r\n\r\n", [b" 400 "]),
    ("no host", b"GET /kv/http HTTP/1.1\r\n\r\n", [b" 400 "]),
    ("HTTP/2", b"GET /kv/http HTTP/2.0\r\n" + HOST + b"\r\n", [b" 505 "]),
    ("not HTTP", b"\x16\x03\x01\x02\r\n\r\n", [b" 400 "]),
]


def sent(port, request):
    """Returns the response to `request`, and whether the connection stays open for a second."""
    got = b""
    with socket.create_connection(("127.0.0.1", port), timeout=5) as client:
        client.sendall(request)
        try:
            while more := client.recv(1 << 16):
                got += more
                client.settimeout(1)
        except TimeoutError:
            return got, True
    return got, False
