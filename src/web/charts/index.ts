// Charts as view models for `views/partials/chart`. Widths are percents and heights pixels, so labels keep their size on
// a phone.
import type {buildBarChart, buildGaugeChart} from './bars.ts'
import type {buildColumnChart, buildTimelineChart, buildTrendChart} from './over-time.ts'

export {buildBarChart, buildGaugeChart} from './bars.ts'
export {buildColumnChart, buildTimelineChart, buildTrendChart} from './over-time.ts'
export {buildSeriesChart} from './series.ts'

export type Chart = NonNullable<
  ReturnType<
    | typeof buildBarChart
    | typeof buildGaugeChart
    | typeof buildColumnChart
    | typeof buildTimelineChart
    | typeof buildTrendChart
  >
>
