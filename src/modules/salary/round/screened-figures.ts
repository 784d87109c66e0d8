import {hash} from 'node:crypto'
import type {Deps, Reader} from '#core'
import {lawOf} from '../law.ts'
import {figuresIn} from '../line/line.store.ts'
import {increaseOfLine, termsOf} from '../pool/pool.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {poolsOf} from './round.store.ts'

/** A mark of what everybody gets. */
export async function figuresMark(deps: Deps, db: Reader, round: SalaryRoundTable): Promise<string> {
  const law = await lawOf(deps, db, round)
  const rates = new Map((await poolsOf(db, round.id)).map((pool) => [pool.id, termsOf(pool).rates]))
  const results = (await figuresIn(db, 'roundId', round.id)).map((line) => {
    const {raised, specialPay} = increaseOfLine(line, rates.get(line.poolId) ?? {}, law)
    return `${line.id} ${raised} ${specialPay}`
  })
  return hash('sha256', results.sort().join())
}

export const hasChangedSinceScreening = async (deps: Deps, round: SalaryRoundTable): Promise<boolean> =>
  round.state === 'open' &&
  round.screenedFigures !== null &&
  round.screenedFigures !== (await figuresMark(deps, deps.db, round))
