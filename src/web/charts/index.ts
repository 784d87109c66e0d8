// Charts as view models for `views/partials/chart`. Widths are percents and heights pixels, so labels keep their size on
// a phone.
import type {bars, gauges} from './bars.ts'
import type {columns, timeline, trend} from './over-time.ts'

export {bars, gauges} from './bars.ts'
export {columns, timeline, trend} from './over-time.ts'

export type Chart = NonNullable<
  ReturnType<typeof bars | typeof gauges | typeof columns | typeof timeline | typeof trend>
>
