// ถ่ายทอดตัวชี้วัด: copies an indicator of a higher agreement into lower ones, which then carry it.
import {type Level, levels} from '../framework/framework.ts'
import {indicatorPath} from '../indicator/result.ts'

export const carriersPath = (indicatorId: string): string => `${indicatorPath(indicatorId)}/carriers`

/** Indicators are handed on only to lower levels, so none can ever carry itself. */
export const isBelow = (level: Level, above: Level): boolean => levels.indexOf(level) > levels.indexOf(above)
