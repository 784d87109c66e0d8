import {readdirSync} from 'node:fs'
import type {TableCorrectionMethod} from './correctable/corrected-by.ts'

const lists = await Promise.all(
  readdirSync('test/support/history/correctable').map((file) => import(`./correctable/${file}`)),
)

export const correctionRoutesByTable: Record<string, TableCorrectionMethod> = Object.assign(
  {},
  ...lists.flatMap((list) => Object.values(list)),
)
