// The summary of a year: every item with who did it, when, and by what evidence.

import {translator} from '#core'
import type {DocumentTemplate} from '#services/documents'
import {formatDay} from '#thai'
import {dutyById, listDutyEvidence, listDutyItems} from '../duty.store.ts'
import {dutyPath} from '../duty.ts'
import {buildDutySheet} from '../evidence/live.ts'
import {listDutyItemSummaries} from '../item/summary.store.ts'

export const dutyYearTemplate: DocumentTemplate = {
  name: 'duty-year',
  view: 'duties/sheet',
  async draw(deps, db, id) {
    const t = translator('th')
    const {unitId, kind, fiscalYear} = await dutyById(db, id)
    const owners = new Map((await listDutyItemSummaries(db, id)).map((item) => [item.id, item.owner]))
    const shown = (await listDutyEvidence(db, 'dutyId', id)).filter(({withdrawnOn}) => !withdrawnOn)
    const byItem = Map.groupBy(shown, ({itemId}) => itemId)
    const rows = (await listDutyItems(db, id))
      .filter(({state}) => state !== 'dropped')
      .map((item) => [
        item.code,
        item.title,
        owners.get(item.id) ?? '',
        [t(`dutyItem.state.${item.state}`), item.doneOn && formatDay(item.doneOn, 'th', 'short'), item.reason]
          .filter(Boolean)
          .join(' '),
        [
          ...(item.recordOn ? [t('dutyItem.byRecord', {record: t(`dutyItem.record.${item.doneBy}`)})] : []),
          ...(byItem.get(item.id) ?? []).map(({title, url}) => (url ? `${title} ${url}` : title)),
        ].join('; '),
      ])
    const head = ['code', 'title', 'owner', 'state', 'evidence'].map((name) => t(`dutyItem.field.${name}`))
    const title = t('duty.summaryOf', {kind: t(`duty.kind.${kind}`)})
    const model = await buildDutySheet(deps, db, {unitId, title, fiscalYear, back: dutyPath(id)}, [
      {table: {head, rows}},
    ])
    return {model, named: []}
  },
  unkept: async () => [],
}
