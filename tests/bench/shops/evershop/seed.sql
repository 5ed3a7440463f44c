-- One lamp in stock, which needs no shipping.
INSERT INTO product (sku, price, status, no_shipping_required) VALUES ('lamp', 10, true, true);
INSERT INTO product_description (product_description_product_id, name, url_key)
  SELECT product_id, 'Lamp', 'lamp' FROM product WHERE sku = 'lamp';
INSERT INTO product_inventory (product_inventory_product_id, qty, manage_stock, stock_availability)
  SELECT product_id, 1, true, true FROM product WHERE sku = 'lamp';
