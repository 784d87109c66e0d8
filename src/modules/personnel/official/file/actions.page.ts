// What HR can start from a personnel file: a short form for each card, and the orders that concern one person.
import {type Ability, can, canSome, type Translate} from '#core'
import {newOrderForOfficialPath, type OrderAction} from '../../order/order.ts'
import {fileSectionCorrectionPath, type PersonnelFileSectionName} from '../change/index.ts'
import {civilServant, officialPath, type PersonnelType} from '../official.ts'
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

/** The types of order that can apply to a serving official of each staff category. */
const orderKindsByCategory: Record<PersonnelType, readonly OrderAction[]> = {
  ข้าราชการ: [
    'promote',
    'relocate',
    'transfer',
    'move-out',
    'second',
    'salary',
    'act-in',
    'act-for',
    'delegate',
    'resign',
    'retire',
  ],
  ลูกจ้างประจำ: ['relocate', 'move-out', 'second', 'salary', 'resign', 'retire'],
  พนักงานราชการ: ['renew', 'relocate', 'move-out', 'second', 'salary', 'resign', 'end-contract'],
}

function orderLinks({id, personnelType, onProbationSince}: OfficialRow, t: Translate) {
  const kinds = [
    ...(onProbationSince === null ? [] : (['probation-passed', 'probation-failed'] as const)),
    ...orderKindsByCategory[personnelType],
  ]
  return kinds.map((kind) => ({href: newOrderForOfficialPath(kind, id), label: t(`order.kind.${kind}`), icon: 'file'}))
}
