// The workbook of an order's entries to retype into DPIS or SEIS, with a column for each value.
import {type Caller, can, type Deps, type Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import {markSecretTitle, type SpreadsheetExport} from '#services/lists'
import {fullName} from '#thai'
import {tryDecryptNationalId} from '../official/official-row.ts'
import {officialsByIds} from '../order/order.store.ts'
import {formatOrderNumber, statusAfterOrderAction} from '../order/order.ts'
import {findReinstatementIds, formatOrderKind} from '../order/reinstatement.ts'
import {parseRenewalDetails} from '../order/renewal/renewal.ts'
import type {OrderTable} from '../order/tables.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {type KeyingView, listLinesForExternalEntry} from './keying.actions.ts'

const toDateCell = (day: string | null | undefined) => (day ? {date: day} : null)

export async function buildKeyingSheet(
  {db, keys}: Deps,
  {ability}: Caller,
  {order, view}: {order: OrderTable; view: KeyingView},
  t: Translate,
): Promise<SpreadsheetExport> {
  const [listed] = await listLinesForExternalEntry(db, [order], view)
  const entries = listed?.lines ?? []
  const people = await officialsByIds(
    db,
    entries.map(({officialId}) => officialId),
  )
  const directory = await unitDirectory(db)
  const reinstatements = await findReinstatementIds(db, [order])
  const hidden = t('list.hiddenValue')
  const rows = entries.map(({officialId, line}): [heading: string, value: ExportCellValue | undefined][] => {
    const file = people.get(officialId)
    const mayExport = (field: string) =>
      file && can(ability, 'export', 'Official', file) && can(ability, 'read', 'Official', file, field)
    const salary = line?.toSalary ?? null
    return [
      [t('official.field.nationalId'), file && mayExport('nationalId') ? tryDecryptNationalId(keys, file) : hidden],
      [t('comparison.field.name'), file && fullName(file)],
      [
        t('liaison.keying.kind'),
        line ? formatOrderKind(line.action, reinstatements.has(line.id), t) : t('liaison.keying.takeOut'),
      ],
      [t('liaison.keying.effectiveOn'), toDateCell(order.effectiveOn)],
      [t('order.issuer'), order.issuer],
      [t('order.number'), formatOrderNumber(order)],
      [t('order.orderedOn'), toDateCell(order.orderedOn)],
      [t('order.line.toPositionTitle'), line?.toPositionTitle],
      [t('order.line.toPositionNumber'), line?.toPositionNumber],
      [t('order.line.toPositionType'), line?.toPositionType],
      [t('order.line.toPositionLevel'), line?.toPositionLevel],
      [t('order.line.toUnitId'), directory.get(line?.toUnitId ?? '')?.label],
      [t('order.line.toDepartment'), line?.toDepartment],
      [t('order.line.otherOffice'), line?.otherOffice],
      [t('order.line.toSalary'), salary === null ? null : mayExport('salary') ? salary / 100 : hidden],
      [t('order.renewal.contractNumber'), line && parseRenewalDetails(line)?.contractNumber],
      [t('order.line.untilOn'), toDateCell(line?.untilOn)],
      [t('official.field.status'), line && statusAfterOrderAction[line.action]],
    ]
  })
  // A column that the order leaves empty for everybody has nothing to retype.
  const filled = (rows[0] ?? []).flatMap(([heading], at) => (rows.some((row) => row[at]?.[1]) ? {heading, at} : []))
  const title = t('liaison.keying.title', {number: formatOrderNumber(order) ?? ''}).replaceAll('/', '-')
  const isSecret = order.secret === 1
  return {
    name: markSecretTitle(title, isSecret, t),
    sheet: t(`comparison.state.${view}`),
    headings: filled.map(({heading}) => heading),
    widths: filled.map(() => 24),
    notes: isSecret ? [t('list.secret.note')] : [],
    rows: rows.map((row) => filled.map(({at}) => row[at]?.[1] ?? null)),
    count: rows.length,
    eventOf: (lines) => ({
      type: 'personnel.order.keying-exported',
      ...{subject: 'Order', subjectId: order.id, unitId: order.unitId},
      after: {lines},
    }),
  }
}
