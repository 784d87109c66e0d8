// What all files about a round have in common: their name, the event recorded when somebody downloads one, and how their
// rows are read.

import type {Translate} from '#core'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {roundName, roundSubject} from '../round/round.ts'

/**
 * `list`: which list the file holds, for the trail. `round` is null before the first round has forms; the file is then
 * empty.
 */
export const sheetOfRound = (
  round: AppraisalRoundTable | null,
  {title, list, t, more = {}}: {title: string; list: string; t: Translate; more?: object},
): Pick<Sheet, 'name' | 'eventOf'> => ({
  name: round ? `${title} ${roundName(round, {t})}` : title,
  eventOf: (count) => ({
    type: 'performance.appraisals.exported',
    subject: roundSubject,
    subjectId: round?.id ?? 'none',
    unitId: round?.unitId ?? null,
    after: {rows: count, list, ...more},
  }),
})

const stretch = 1000

/**
 * Reads the rows of a long list in stretches of 1,000, each beginning after the last row before, and turns them into
 * cells.
 */
export const stretches = <Row>(fetch: (last: Row | null, limit: number) => Promise<Row[]>) =>
  async function* cells(cellsOf: (row: Row) => WrittenCell[]): AsyncGenerator<WrittenCell[], undefined> {
    for (let last: Row | null = null; ; ) {
      const some: Row[] = await fetch(last, stretch)
      for (const row of some) yield cellsOf(row)
      last = some.at(-1) ?? null
      if (some.length < stretch) return
    }
  }
