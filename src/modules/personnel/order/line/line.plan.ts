// Works out the entries that many inputs would add to a draft, without writing them.
import type {Translate} from '#core'
import {formatPositionName} from '../../official/official.ts'
import type {UnitDirectory} from '../../unit/unit-directory.ts'
import {omitProblemsThatOnlyHold, validateOrderLines} from '../effect/effect.ts'
import {officialsByIds} from '../order.store.ts'
import {formatRenewalContractNumber} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {
  buildOrderLineRows,
  lastOrderLineNumber,
  type OrderLineContext,
  validateOrderLineInputs,
} from './line.actions.ts'
import {listUnrepeatableLines, mergeOrderLines} from './line.copy.ts'
import type {OrderLineInput} from './line.ts'
import {listOrderLineWarnings} from './line.warnings.ts'

const identityColumns = new Set<string>(['id', 'backId', 'place'])

const hasSameContent = (line: OrderLineTable, other: OrderLineTable | undefined): boolean =>
  other !== undefined &&
  Object.entries(line).every(
    ([name, value]) => identityColumns.has(name) || value === other[name as keyof OrderLineTable],
  )

/**
 * Builds an entry for each input, with the checks for a manually added entry and those for an order before submission.
 * @param lines the entries that the draft already has
 */
export async function planOrderLines(
  context: OrderLineContext,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  inputs: readonly OrderLineInput[],
) {
  const {db} = context
  const inDraft = new Map(lines.map((line) => [line.officialId, line]))
  const officials = await officialsByIds(db, [...new Set([...lines, ...inputs].map(({officialId}) => officialId))])
  const fieldProblems = await validateOrderLineInputs(context, listUnrepeatableLines(order, lines), inputs, officials)
  const wanted = (await buildOrderLineRows(db, order, lastOrderLineNumber(lines), inputs, officials)).map((line) =>
    order.kind === 'correct' ? mergeOrderLines(inDraft.get(line.officialId), line) : line,
  )
  const fitting = wanted.filter((_, at) => fieldProblems[at]?.length === 0)
  const all = [...new Map([...lines, ...fitting].map((line) => [line.id, line])).values()]
  const found = omitProblemsThatOnlyHold(order, await validateOrderLines(db, order, all, officials))
  const problems = new Map(found.map((each) => [each.lineId, each.problems]))
  const warnings = new Map((await listOrderLineWarnings(db, order, all)).map((each) => [each.id, each]))
  return wanted.map((line, at) => ({
    line,
    isPresent: hasSameContent(line, inDraft.get(line.officialId)),
    fieldProblems: fieldProblems[at] ?? [],
    problems: problems.get(line.id) ?? [],
    warning: warnings.get(line.id),
  }))
}

/** Describes in one sentence what a line of a personnel order changes for the official. */
export const describeOrderLine = (line: OrderLineTable, directory: UnitDirectory, t: Translate): string =>
  [
    formatPositionName({
      positionTitle: line.toPositionTitle,
      positionType: line.toPositionType,
      positionLevel: line.toPositionLevel,
    }),
    line.toPositionNumber === null ? null : t('order.changeOf.post', {number: line.toPositionNumber}),
    directory.get(line.toUnitId ?? '')?.label,
    line.otherOffice,
    formatRenewalContractNumber(line, t),
    line.toSalary === null ? null : t('order.changeOf.salary', {salary: line.toSalary}),
    line.untilOn === null ? null : t('order.changeOf.until', {day: line.untilOn}),
  ]
    .filter(Boolean)
    .join(' · ') || t(`order.kind.${line.action}`)
