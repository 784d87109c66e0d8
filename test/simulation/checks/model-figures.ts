// Checks that each figure registered by a story is the same in Mukda as in the simulation's model.
import {createRecheckSchedule, defineCheck} from './check.ts'

export const modelFiguresCheck = defineCheck({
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
