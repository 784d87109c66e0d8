// The view model of one entry on an order's page: the previous values, the changes and the user's actions.

import {type Caller, can, type Translate} from '#core'
import {fullName, type Lang} from '#thai'
import {confirmButton} from '#web'
import {officialPath, postName} from '../../official/official.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {PostingColumns} from '../../tables.ts'
import {type Directory, labelOn} from '../../unit/unit-directory.ts'
import {powerText} from '../acting/acting.ts'
import {correctionPath, isCorrectable} from '../correction/correction.ts'
import {payText} from '../discipline/index.ts'
import type {Eve} from '../eve.store.ts'
import {figuresOf, isNotRaised} from '../increase/increase.ts'
import {type LineWarning, warningText} from '../line/line.warnings.ts'
import {orderPath, undoes} from '../order.ts'
import {newPost} from '../paper/paper.text.ts'
import {kindText} from '../reinstatement.ts'
import {renewalText} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {type Belonging, describeBelonging} from '../transfer/transfer.ts'

export type LinesRead = {
  order: OrderTable
  eve: Eve
  reinstatements: ReadonlySet<string>
  directory: Directory
  warnings: LineWarning[]
  /** The new department details of officials who transfer to another department, by entry id. */
  belongings: ReadonlyMap<string, Belonging>
  /** The limits of the power that a line gives, by line. */
  limits: ReadonlyMap<string, string>
}

export const seesPayOf = (ability: Caller['ability'], row: OfficialRow): boolean =>
  can(ability, 'read', 'Official', row, 'salary')

/**
 * The viewing user's context. `may` means that the user may change or remove the entry, if the order's status allows
 * it.
 */
type Reading = {ability: Caller['ability']; may: boolean; lang: Lang; t: Translate}

export function lineItem(line: OrderLineTable, row: OfficialRow | undefined, read: LinesRead, reading: Reading) {
  const {directory, order, warnings, eve} = read
  const {ability, t} = reading
  const name = row ? fullName(row) : ''
  const mayFile = row !== undefined && can(ability, 'read', 'Official', row)
  const seesPay = row !== undefined && seesPayOf(ability, row)
  const unit = (id: string | null) =>
    id && (order.orderedOn ? labelOn(directory, id, order.orderedOn) : (directory.get(id)?.label ?? null))
  const pay =
    line.toSalary === null
      ? null
      : seesPay
        ? t('order.changeOf.salary', {salary: line.toSalary})
        : t('order.hiddenSalary')
  const posting = (eve.postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
  const movesIn = line.action === 'move-in'
  const before = undoes(order.kind)
    ? []
    : movesIn
      ? [line.otherOffice]
      : [postName(posting), unit(posting.unitId ?? null)]
  const salary = eve.salaries.get(line.officialId)?.salary ?? null
  const payBefore = before.length > 0 && !movesIn && line.toSalary !== null && seesPay ? salary : null
  const specialPay = figuresOf(line)?.specialPay
  const warning = seesPay ? warnings.find(({id}) => id === line.id) : undefined
  return {
    id: line.id,
    place: line.place,
    name,
    href: mayFile ? officialPath(line.officialId) : null,
    action:
      seesPay && isNotRaised(line)
        ? t('order.notRaised')
        : kindText(line.action === 'annul-penalty' ? order.kind : line.action, read.reinstatements.has(line.id), t),
    before: [
      before.filter(Boolean).join(' '),
      payBefore === null ? null : t('order.changeOf.salary', {salary: payBefore}),
    ]
      .filter(Boolean)
      .join(' · '),
    after: [
      newPost(line, row ?? {}),
      line.toPositionNumber === null ? null : t('order.changeOf.post', {number: line.toPositionNumber}),
      powerText(line, unit(line.toUnitId) ?? '', t) ?? unit(line.toUnitId),
      read.limits.get(line.id),
      line.action === 'move-out' && line.otherOffice,
      ...describeBelonging(read.belongings.get(line.id), t),
      renewalText(line, t),
      pay,
      seesPay ? payText(line, t) : null,
      seesPay && specialPay ? t('order.changeOf.specialPay', {specialPay}) : null,
      line.untilOn === null ? null : t('order.changeOf.until', {day: line.untilOn}),
    ]
      .filter(Boolean)
      .join(' · '),
    warning: warning ? warningText(warning, t) : null,
    ...actionsOf(order, line, name, reading),
  }
}

function actionsOf(order: OrderTable, {id}: OrderLineTable, name: string, {may, t}: Reading) {
  const inDraft = may && order.state === 'draft'
  const at = `${inDraft ? orderPath(order.id) : correctionPath(order.id)}/lines/${id}`
  const change = `${at}/change`
  const removal = `${at}/removal`
  return {
    change: inDraft ? change : null,
    removal: inDraft
      ? confirmButton({action: removal, label: t('order.line.remove'), what: t('order.line.removeWhat', {name})}, t)
      : null,
    correction: may && isCorrectable(order) ? {change, removal} : null,
  }
}
