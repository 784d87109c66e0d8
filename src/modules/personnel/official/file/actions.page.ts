// What HR can start from a personnel file: a short form for each card, and the orders that concern one person.
import {type Ability, can, canSome, type Translate} from '#core'
import {newOrderForOfficialPath} from '../../order/order.ts'
import {fileSectionCorrectionPath, type PersonnelFileSectionName} from '../change/index.ts'
import {civilServant, officialPath} from '../official.ts'
import type {OfficialRow} from '../official-row.ts'
import {isDepartedStatus, resolveOfficialStatus} from '../official-status.ts'

/**
 * The empty set of action links, for a user who may not change the personnel file or who views it as of a past date.
 */
export const noPersonnelFileActions = {
  change: {person: null, contact: null, post: null, days: null, followUp: null},
  changeMenu: [],
  orderMenu: [],
}

export function buildPersonnelFileActions(row: OfficialRow, ability: Ability, t: Translate) {
  if (!can(ability, 'correct', 'Official', row)) return noPersonnelFileActions
  const link = (card: PersonnelFileSectionName) => ({
    href: fileSectionCorrectionPath(row.id, card),
    label: t(`official.card.${card}`),
  })
  const isCivilServant = row.personnelType === civilServant
  const wholeForm = {href: `${officialPath(row.id)}/correction`, label: t('official.file.correct')}
  const inMenu = [link('status'), ...(isCivilServant ? [link('followUp')] : []), wholeForm]
  return {
    change: {
      person: link('person'),
      contact: link('contact'),
      post: link('post'),
      days: link('days'),
      followUp: link('followUp'),
    },
    changeMenu: inMenu.map((item) => ({...item, icon: 'pencil'})),
    orderMenu:
      canSome(ability, 'draft', 'Order') && !isDepartedStatus(resolveOfficialStatus(row)) ? orderLinks(row, t) : [],
  }
}

function orderLinks({id, personnelType, onProbationSince}: OfficialRow, t: Translate) {
  const kinds = [
    ...(onProbationSince === null ? [] : (['probation-passed', 'probation-failed'] as const)),
    ...(personnelType === civilServant ? (['relocate', 'transfer', 'promote'] as const) : (['relocate'] as const)),
  ]
  return kinds.map((kind) => ({href: newOrderForOfficialPath(kind, id), label: t(`order.kind.${kind}`), icon: 'file'}))
}
