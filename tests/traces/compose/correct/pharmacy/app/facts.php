<?php
// What is true outside the shop.
const POLICIES = ['ada' => 80, 'emil' => 50];
const PRICES = ['aspirin' => 400, 'plasters' => 300, 'thermometer' => 1500, 'insulin' => 4000, 'statin' => 2000];
const OPENING_STOCK = ['aspirin' => 20, 'plasters' => 20, 'thermometer' => 1, 'insulin' => 6, 'statin' => 6];
const PRESCRIBED = ['insulin', 'statin'];
