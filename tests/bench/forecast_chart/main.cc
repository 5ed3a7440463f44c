// Draws the chart in docs/reference/measurements.md: real sales and their forecasts, as SVG on
// standard output. Build the target `forecast_chart`.
#include <algorithm>
#include <cstdio>

#include "tests/system/lottery/controller/back_test.h"

namespace {

using lottery_test::Method;
using lottery_test::RealDraw;

constexpr int kWidth = 720;
constexpr int kHeight = 300;
constexpr int kLeft = 60;
constexpr int kBottom = 40;
constexpr std::int64_t kLow = 320'000'000;
constexpr std::int64_t kHigh = 440'000'000;

double x_of(std::size_t place, std::size_t count) {
  return kLeft +
         static_cast<double>(place) * (kWidth - kLeft - 20) / static_cast<double>(count - 1);
}

double y_of(std::int64_t sales) {
  return kHeight - kBottom -
         static_cast<double>(sales - kLow) * (kHeight - kBottom - 40) /
             static_cast<double>(kHigh - kLow);
}

void line(const std::vector<std::int64_t>& values, std::size_t first, std::size_t count,
          const char* colour, const char* style) {
  std::printf("<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"1.8\" %s points=\"", colour,
              style);
  for (std::size_t i = 0; i < values.size(); ++i) {
    std::printf("%.1f,%.1f ", x_of(first + i, count), y_of(values[i]));
  }
  std::printf("\"/>\n");
}

void text(double x, double y, const char* anchor, const char* colour, const std::string& words) {
  std::printf("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n", x, y,
              anchor, colour, words.c_str());
}

std::string percent(std::int64_t thousandths) {
  const std::int64_t tenths = (thousandths + 50) / 100;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " %";
}

}  // namespace

int main() {
  const std::vector<RealDraw> draws = lottery_test::real_draws();
  const std::size_t first = draws.size() - lottery_test::kHeldOut;
  std::vector<std::int64_t> sales;
  for (const RealDraw& draw : draws) {
    sales.push_back(draw.sales);
  }
  std::vector<std::int64_t> ours;
  for (std::size_t at = first; at < draws.size(); ++at) {
    ours.push_back(forecast(draws, at, Method::ours));
  }
  std::printf(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" "
      "font-family=\"sans-serif\" font-size=\"12\">\n<rect width=\"100%%\" height=\"100%%\" "
      "fill=\"#ffffff\"/>\n",
      kWidth, kHeight);
  for (std::int64_t level = kLow; level <= kHigh; level += 40'000'000) {
    std::printf("<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#e3e3e3\"/>\n", kLeft,
                kWidth - 20, y_of(level), y_of(level));
    text(kLeft - 8, y_of(level) + 4, "end", "#666666", std::to_string(level / 1'000'000));
  }
  text(kLeft, 18, "start", "#666666", "Sales per draw, in million CNY");
  line(sales, 0, draws.size(), "#9aa0a6", "");
  line(ours, first, draws.size(), "#c2410c", "stroke-dasharray=\"5 3\"");
  text(kWidth - 20, 18, "end", "#c2410c",
       "forecast, errs by " + percent(error_of(draws, Method::ours)));
  text(kWidth - 20, 34, "end", "#666666",
       "the week before errs by " + percent(error_of(draws, Method::last_week)) +
           ", the draw before by " + percent(error_of(draws, Method::last_value)));
  text(kLeft, kHeight - 14, "start", "#666666", draws.front().date);
  text(kWidth - 20, kHeight - 14, "end", "#666666", draws.back().date);
  std::printf("</svg>\n");
  return 0;
}
