// The view model of one entry on an order's page: the previous values, the changes and the user's actions.

import {type Caller, can, type Translate} from '#core'
import {fullName, type Lang} from '#thai'
import {confirmButton} from '#web'
import {formatPositionName, officialPath} from '../../official/official.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {PostingColumns} from '../../tables.ts'
import {type UnitDirectory, unitLabelOnDate} from '../../unit/unit-directory.ts'
import {describeGrantedAuthority} from '../acting/acting.ts'
import {isOrderCorrectable, orderCorrectionPath} from '../correction/correction.ts'
import {describeSalaryDeduction} from '../discipline/index.ts'
import {isZeroIncreaseLine, parseIncreaseFigures} from '../increase/increase.ts'
import {formatOrderLineWarning, type OrderLineWarning} from '../line/line.warnings.ts'
import {orderPath, undoesAnotherOrder} from '../order.ts'
import {formatNewPosition} from '../paper/paper.text.ts'
import {formatOrderKind, isHiringLine} from '../reinstatement.ts'
import {formatRenewalContractNumber} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {type DepartmentAffiliation, describeAffiliation} from '../transfer/transfer.ts'
import type {ValuesBeforeOrder} from '../values-before.store.ts'

export type OrderLinesData = {
  order: OrderTable
  eve: ValuesBeforeOrder
  reinstatements: ReadonlySet<string>
  directory: UnitDirectory
  warnings: OrderLineWarning[]
  /** The new department details of officials who transfer to another department, by entry id. */
  belongings: ReadonlyMap<string, DepartmentAffiliation>
  /**
   * For each line of the personnel order that grants signing authority, a description of that authority's limits, keyed
   * by line ID.
   */
  limits: ReadonlyMap<string, string>
}

export const canSeeOfficialSalary = (ability: Caller['ability'], row: OfficialRow): boolean =>
  can(ability, 'read', 'Official', row, 'salary')

/**
 * The viewing user's context. `may` means that the user may change or remove the entry, if the order's status allows
 * it.
 */
type Viewer = {ability: Caller['ability']; may: boolean; lang: Lang; t: Translate}

export function buildOrderLineItem(
  line: OrderLineTable,
  row: OfficialRow | undefined,
  read: OrderLinesData,
  reading: Viewer,
) {
  const {directory, order, warnings, eve} = read
  const {ability, t} = reading
  const name = row ? fullName(row) : ''
  const mayFile = row !== undefined && can(ability, 'read', 'Official', row)
  const seesPay = row !== undefined && canSeeOfficialSalary(ability, row)
  const unit = (id: string | null) =>
    id && (order.orderedOn ? unitLabelOnDate(directory, id, order.orderedOn) : (directory.get(id)?.label ?? null))
  const pay =
    line.toSalary === null
      ? null
      : seesPay
        ? t('order.changeOf.salary', {salary: line.toSalary})
        : t('order.hiddenSalary')
  const posting = (eve.postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
  const movesIn = line.action === 'move-in'
  const isNewcomer = line.action === 'instate' && !read.reinstatements.has(line.id)
  const before =
    undoesAnotherOrder(order.kind) || isNewcomer
      ? []
      : movesIn
        ? [line.otherOffice]
        : [formatPositionName(posting), unit(posting.unitId ?? null)]
  const salary = eve.salaries.get(line.officialId)?.salary ?? null
  const payBefore = before.length > 0 && !movesIn && line.toSalary !== null && seesPay ? salary : null
  const specialPay = parseIncreaseFigures(line)?.specialPay
  const warning = seesPay ? warnings.find(({id}) => id === line.id) : undefined
  return {
    id: line.id,
    place: line.place,
    name,
    href: mayFile ? officialPath(line.officialId) : null,
    action:
      seesPay && isZeroIncreaseLine(line)
        ? t('order.notRaised')
        : isHiringLine(line, row)
          ? t('order.hiring')
          : formatOrderKind(
              line.action === 'annul-penalty' ? order.kind : line.action,
              read.reinstatements.has(line.id),
              t,
            ),
    before: [
      before.filter(Boolean).join(' '),
      payBefore === null ? null : t('order.changeOf.salary', {salary: payBefore}),
    ]
      .filter(Boolean)
      .join(' · '),
    after: [
      formatNewPosition(line, row ?? {}),
      line.toPositionNumber === null ? null : t('order.changeOf.post', {number: line.toPositionNumber}),
      describeGrantedAuthority(line, unit(line.toUnitId) ?? '', t) ?? unit(line.toUnitId),
      read.limits.get(line.id),
      line.action === 'move-out' && line.otherOffice,
      ...describeAffiliation(read.belongings.get(line.id), t),
      formatRenewalContractNumber(line, t),
      pay,
      seesPay ? describeSalaryDeduction(line, t) : null,
      seesPay && specialPay ? t('order.changeOf.specialPay', {specialPay}) : null,
      line.untilOn === null ? null : t('order.changeOf.until', {day: line.untilOn}),
    ]
      .filter(Boolean)
      .join(' · '),
    warning: warning ? formatOrderLineWarning(warning, t) : null,
    ...actionsOf(order, line, name, reading),
  }
}

function actionsOf(order: OrderTable, {id}: OrderLineTable, name: string, {may, t}: Viewer) {
  const inDraft = may && order.state === 'draft'
  const at = `${inDraft ? orderPath(order.id) : orderCorrectionPath(order.id)}/lines/${id}`
  const change = `${at}/change`
  const removal = `${at}/removal`
  return {
    change: inDraft ? change : null,
    removal: inDraft
      ? confirmButton({action: removal, label: t('order.line.remove'), what: t('order.line.removeWhat', {name})}, t)
      : null,
    correction: may && isOrderCorrectable(order) ? {change, removal} : null,
  }
}
