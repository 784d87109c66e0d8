import type {Reader} from '#core'
import {carriersOf} from '../cascade/roll-up.store.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import type {AgreementTable} from '../tables.ts'
import {type Grid, gridOf} from './grid.ts'

export const readGrid = async (db: Reader, agreement: AgreementTable, period: number): Promise<Grid> =>
  gridOf(agreement, period, {
    indicators: await indicatorsOf(db, agreement.id),
    results: await resultsOf(db, agreement.id),
    carriers: await carriersOf(db, [agreement.id], period),
  })
