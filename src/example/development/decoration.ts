// Seeds nominations for royal decorations: last year's list is published in the Royal Gazette, and this year's is in
// progress.

import {type Deps, transact} from '#core'
import {applyDecorationBulkAction, canEditDecorationRow} from '#modules/development/decoration/decoration.actions.ts'
import {
  decorationOfficialsFilter,
  streamDecorationRows,
  toBuddhistCalendarYear,
} from '#modules/development/decoration/list.ts'
import {buddhistEraYearOffset} from '#thai'
import {loadDemoCallerByUsername} from '../acting.ts'
import {decorationsText as text} from './texts/index.ts'

export async function seedDecorationNominations(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'hr-officer')
  await transact(deps, caller, async (tx) => {
    const now = toBuddhistCalendarYear(tx.today)
    async function proposed(year: number, count: number) {
      const listed = await Array.fromAsync(
        streamDecorationRows(tx.db, decorationOfficialsFilter(tx.ability), year, tx.today),
      )
      const ids = listed
        .filter((row) => row.view === 'reach' && canEditDecorationRow(tx, row))
        .slice(0, count)
        .map(({id}) => id)
      await applyDecorationBulkAction(tx, {year, view: 'reach'}, {ids})
      return ids
    }
    const year = now - 1
    const [refused = '', ...ids] = await proposed(now - 1, 7)
    const sent = {letter: 'มห 0017.5/412', sentOn: `${year - buddhistEraYearOffset}-02-16`}
    await applyDecorationBulkAction(tx, {year, view: 'proposed'}, {ids: [refused, ...ids]}, sent)
    await applyDecorationBulkAction(tx, {year, view: 'sent'}, {ids: [refused]}, {whyDropped: text.whyDropped})
    await applyDecorationBulkAction(
      tx,
      {year, view: 'sent'},
      {ids},
      {gazette: text.gazette, grantedOn: `${year - buddhistEraYearOffset}-07-28`},
    )
    await proposed(now, 5)
  })
}
