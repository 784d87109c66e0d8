import {type Action, can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {listPaperEntries, signaturePath} from '#services/signatures'
import {giftActionDefinitions, listWithdrawableGiftSteps} from './gift.actions.ts'
import {gifts} from './gift.store.ts'
import {giftPath, giftSubject, isGiftReportIncomplete} from './gift.ts'

/**
 * Finds the form on which a user can fix a gift report's breach of a compliance rule. The form either records the
 * outstanding action or corrects the date of an action recorded as late.
 */
export async function findFormToFixGiftBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {db} = context.deps
  const {ability} = context.caller
  const path = giftPath(id)
  const gift = await gifts.one(db, ability, id)
  if (!gift || gift.state === 'withdrawn') return {href: path, isAllowed: false}
  const offer = (href: string, action: Action<'Gift'>) => ({href, isAllowed: can(ability, action, giftSubject, gift)})
  if (fact === 'receivedOn') return offer(`${path}/correction`, 'record')
  if (isGiftReportIncomplete(gift)) return offer(`${path}/completeness`, 'record')
  if (!context.isPast) {
    const open = (['decision', 'sending', 'paper-decision', 'settlement'] as const)
      .filter((name) => giftActionDefinitions.all[name].isOpen(gift))
      .map((name) => offer(`${path}/${name}`, giftActionDefinitions.all[name].action))
    return open.find(({isAllowed}) => isAllowed) ?? {href: path, isAllowed: false}
  }
  if (fact !== 'reportedOn') {
    const isAllowed = (await listWithdrawableGiftSteps(db, ability, gift)).length > 0
    return {href: `${path}/mistake`, isAllowed, role: gift.outcome || gift.ofGovernor ? 'hr-head' : 'governor'}
  }
  if (gift.completedOn) return offer(`${path}/completeness`, 'record')
  const entry = (await listPaperEntries(db, {subject: giftSubject, id})).find(({act}) => act === 'gift-reported')
  return offer(`${entry ? signaturePath(entry.id) : path}/correction`, 'record')
}
