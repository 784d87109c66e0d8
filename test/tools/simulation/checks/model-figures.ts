// Each simulation scenario can register figures, such as report totals. Checks that Mukda shows the value that the
// simulation calculated independently for each figure.
import {createRecheckSchedule, defineSimulationCheck} from './check.ts'

export const figuresMatchModelCheck = defineSimulationCheck({
  name: '7 model figures',
  compares: ['figures'],
  begin(office, compare) {
    const isDue = createRecheckSchedule()
    return async () => {
      for (const [name, figure] of office.figures)
        if (isDue(figure) || figure.isRunning) compare('figures', name, await figure.read(), figure.expected())
    }
  },
})
