import {can, canSome, translator} from '#core'
import type {PanelLoader} from '#web'
import {formatHundredthsAsDecimal} from './increase.ts'
import {listOfficialSalaryResults} from './line/line.store.ts'
import {roundOfOrder} from './round/round.store.ts'
import {roundName, roundPath, salaryLinePath} from './round/round.ts'

/**
 * Adds a panel to a personnel file with the official's salary results, and to an order with the salary round that
 * created it.
 */
export const salaryPanels: PanelLoader = async ({db}, {ability, actor}, {subject, id}, lang) => {
  const t = translator(lang)
  const readsRounds = canSome(ability, 'read', 'SalaryRound')
  if (subject === 'Order' && readsRounds) {
    const round = await roundOfOrder(db, id)
    if (!round || !can(ability, 'read', 'SalaryRound', round)) return []
    return [
      {view: 'salary/_results', model: {items: [{label: roundName(round, t), href: roundPath(round.id), note: null}]}},
    ]
  }
  if (subject !== 'Official' || !(readsRounds || id === actor.officialId)) return []
  const items = (await listOfficialSalaryResults(db, ability, id)).map((result) => ({
    label: roundName(result, t),
    href: salaryLinePath(result.id),
    note: result.percent
      ? t('salaryLine.result', {
          percent: formatHundredthsAsDecimal(result.percent),
          amount: (result.raised ?? 0) + (result.specialPay ?? 0),
        })
      : t('salaryLine.notRaised'),
  }))
  return items.length > 0 ? [{view: 'salary/_results', model: {items}, tab: 'orders'}] : []
}
