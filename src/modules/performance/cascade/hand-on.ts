// ถ่ายทอดตัวชี้วัด: copies an indicator of a higher agreement into lower ones, which then carry it.
import {z} from 'zod'
import {choices} from '#web/fields'
import {type Level, levels} from '../framework/framework.ts'
import {weightField} from '../indicator/indicator.ts'
import {indicatorPath} from '../indicator/result.ts'

export const carriersPath = (indicatorId: string): string => `${indicatorPath(indicatorId)}/carriers`

/** `weight`: the weight of the indicator in each agreement that takes it. */
export const handOnForm = (agreementIds: readonly string[]) =>
  z.object({
    agreements: choices(agreementIds).pipe(z.array(z.string()).min(1, 'form.choiceRequired')),
    weight: weightField(),
  })
export type HandOn = z.output<ReturnType<typeof handOnForm>>

/** Indicators are handed on only to lower levels, so none can ever carry itself. */
export const isBelow = (level: Level, above: Level): boolean => levels.indexOf(level) > levels.indexOf(above)
