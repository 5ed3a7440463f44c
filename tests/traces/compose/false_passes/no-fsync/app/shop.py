import socket


def charge(order):
    body = "amount=500&currency=eur&confirm=true&payment_method=pm_card_visa"
    body += f"&metadata[order]={order}"
    head = [
        "POST /v1/payment_intents HTTP/1.1",
        "Host: bank",
        "Authorization: Bearer sk_test_1",
        "Connection: close",
        f"Idempotency-Key: order-{order}",
        "Content-Type: application/x-www-form-urlencoded",
        f"Content-Length: {len(body)}",
    ]
    try:
        with socket.create_connection((b"bank", 12111), 5) as bank:
            bank.sendall("\r\n".join([*head, "", body]).encode())
            return bank.makefile("rb").read()[9:12] == b"200"
    except OSError:
        return False


def serve(client):
    order = client.recv(4096).split()[1].decode().split("/")[-1]
    is_paid = charge(order)
    if is_paid:
        with open("/data/orders", "a") as orders:
            orders.write(order + "\n")
    status = b"200 OK" if is_paid else b"503 Service Unavailable"
    client.sendall(b"HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n" % status)


listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as client:
        client.settimeout(3)
        try:
            serve(client)
        except (OSError, IndexError):
            pass
