// Charts as view models for `views/partials/chart`. Widths are percents and heights pixels, so labels keep their size on
// a phone. The folder has an alias of its own, so that d3 is loaded only with a page that draws.
import type {bars, gauges} from './bars.ts'
import type {columns, timeline, trend} from './over-time.ts'

export {bars, gauges} from './bars.ts'
export {columns, timeline, trend} from './over-time.ts'

export type Chart = NonNullable<
  ReturnType<typeof bars | typeof gauges | typeof columns | typeof timeline | typeof trend>
>
