require("./buy")(async (post, buyer) => {
  const cart = await post("/api/carts", { items: [{ sku: "lamp", qty: 1 }] });
  const id = cart.data.cartId;
  const name = `Buyer ${buyer}`;
  await post(`/api/carts/${id}/checkout`, {
    cart_id: id,
    customer: { email: `buyer${buyer}@example.org`, fullName: name },
    billingAddress: { full_name: name, address_1: "Street 1", city: "Town", province: "US-NY", postcode: "10001", country: "US", telephone: "1" },
    paymentMethod: "cod",
  });
});
