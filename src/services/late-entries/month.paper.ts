// A printable monthly summary for a governor who never signs in. It lists the signatures recorded from paper and the
// actions taken without a second person.

import {type Ability, canSome, type Deps, recordKinds, translator} from '#core'
import {notFound} from '#lib'
import {alertRows, listReadableAlerts} from '#services/alerts'
import {showDocument} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {applyDisclosureRules, loadDisclosedNames, type RowWithAccessLevel} from '#services/history'
import {readSetting} from '#services/settings'
import {
  type DatedSignature,
  formatSignerNote,
  loadPaperEntryLabel,
  loadSignatureHandler,
  parseScanIds,
  selectPaperComparisons,
} from '#services/signatures'
import {addDays, type Day, formatDay, formatMonth} from '#thai'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {selectOverseenSignatures, selectOverseenUnits} from './late-entry.store.ts'
import {lateEntriesPath, monthlySignatureSheetPath} from './late-entry.ts'

const t = translator('th')
const formatShortDate = (day: Day) => formatDay(day, 'th', 'numeric')

/**
 * Marks the rows about secret records so that they are printed without details. Many people handle the sheet, so this
 * applies even if the user who prints it may read those records.
 */
async function markSecretRows<Row extends {subject: string; subjectId: string}>(
  deps: Deps,
  rows: RowWithAccessLevel<Row>[],
) {
  for (const row of rows)
    if (await recordKinds(deps).get(row.subject)?.isSecret?.(deps, row.subjectId)) row.access = 'secret'
  return rows
}

async function signatureRow(deps: Deps, entry: RowWithAccessLevel<DatedSignature>, name: string | undefined) {
  const {access, subject, subjectId, paperNumber: number, withdrawnOn: day, doneOn} = entry
  const marked = (act: string) => (day ? t('paperRecord.withdrawnOn', {act, day}) : act)
  if (access === 'secret') return [marked(t('paperRecord.secret')), formatShortDate(doneOn), t('paperRecord.withheld')]
  const title = (await (await loadSignatureHandler(deps.modules, entry.act)).titleOf?.(deps, entry, t)) ?? name
  const scans = entry.source === 'entry' ? parseScanIds(entry) : await filesOfRecord(deps.db, subject, subjectId)
  const act = [
    title ?? t(recordKinds(deps).get(subject)?.label ?? 'paperRecord.one'),
    t(await loadPaperEntryLabel(deps, entry)),
    number && t('paperRecord.panel.number', {number}),
    scans.length === 0 && t('paperRecord.month.noScan'),
    formatSignerNote(entry, t),
  ]
    .filter(Boolean)
    .join(' · ')
  return [marked(act), formatShortDate(doneOn), entry.recordedByName]
}

/** Builds one section for each signer, starting with the people who signed as the governor. */
async function signatureSections(deps: Deps, entries: RowWithAccessLevel<DatedSignature>[]) {
  if (entries.length === 0) return [section('paperRecord.month.none', heads, [])]
  const names = await loadDisclosedNames(deps, entries, 'th')
  const rank = ({signerOffice}: DatedSignature) => Number(signerOffice !== 'governor')
  const bySigner = Map.groupBy(
    entries.toSorted((one, other) => rank(one) - rank(other)),
    ({access, signer}) => (access === 'secret' ? t('paperRecord.month.secretSigner') : (signer ?? '')),
  )
  return Array.fromAsync(bySigner, async ([name, own]) => {
    const rows = await Array.fromAsync(own, (entry) => signatureRow(deps, entry, names.get(entry.subjectId)))
    return section('paperRecord.month.signed', heads, rows, {name})
  })
}

/**
 * Builds the rows for the month's paper signatures that no second person has confirmed. A row is listed even if the
 * user who prints the sheet cannot open its record. Otherwise the user who entered a signature could hide it by
 * restricting access to the record.
 */
async function buildUnconfirmedRows(deps: Deps, ability: Ability, month: string): Promise<string[][]> {
  const rows = await selectPaperComparisons(deps.db)
    .where('state', '<>', 'confirmed')
    .where('unitId', 'in', selectOverseenUnits(deps.db, ability))
    .where((where) => where('recordedOn', 'like', `${month}-%`).or('closedOn', 'like', `${month}-%`))
    .execute()
  // Omit secret entries whose subject is not a registered record type. Without a record type, there is no way to check
  // whether the entry concerns the reader.
  const known = (await applyDisclosureRules(deps, ability, rows)).filter(
    ({secret, access}) => !secret || access !== 'nameless',
  )
  return known
    .reverse()
    .map(({secret, label, signer, state, doneOn, recordedByName}) => [
      [...(secret ? [t('paperRecord.secret')] : [t(label), signer]), t(`paperComparison.state.${state}`)]
        .filter(Boolean)
        .join(' · '),
      formatShortDate(doneOn),
      secret ? t('paperRecord.withheld') : recordedByName,
    ])
}

function section(title: string, heads: string[], rows: string[][], values = {}) {
  const head = heads.map((key) => ({text: t(key), number: false}))
  const cells = rows.map((row) => row.map((text, at) => ({text, number: false, column: head[at]?.text})))
  return {title: t(title, {count: rows.length, ...values}), head, rows: cells}
}

const heads = ['paperRecord.one', 'alert.column.raisedOn', 'paperRecord.column.recordedBy']

export async function showMonthlySignatureSheet(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  const today = deps.clock.today()
  const {month = today.slice(0, 7)} = parseQueryParams(ctx)
  const first = `${month}-01`
  if (!canSome(ability, 'list', 'PaperRecord') || !/^20\d\d-(0[1-9]|1[0-2])$/.test(month) || first > today)
    throw notFound()
  const signed = selectOverseenSignatures(deps.db, ability)
    .where('signer', 'is not', null)
    .where('recordedOn', 'like', `${month}-%`)
    .orderBy('recordedAt', 'desc')
    .orderBy('id', 'desc')
  const all = await markSecretRows(deps, await applyDisclosureRules(deps, ability, await signed.execute()))
  // This sheet goes to the governor, who must not see secret documents about themselves. Those are always signed by
  // someone else. A secret document is therefore omitted if its signer holds a post other than governor.
  const shown = all.filter(({signerOffice: office, access}) =>
    access === 'secret' ? office === 'governor' || office === null : office !== 'unit-head',
  )
  const alerts = await markSecretRows(deps, await listReadableAlerts(deps, ability, {month}))
  const open = alerts.filter(({acknowledgedOn}) => !acknowledgedOn).reverse()
  const alertCells = (await alertRows(deps, open, 'th')).map(({name, cells: [day, by]}) => [`${name} (${by} ${day})`])
  const counts = {
    signatures: all.filter(({signerOffice}) => signerOffice === 'unit-head').length,
    alerts: alerts.length - open.length,
  }
  const model = {
    title: t('paperRecord.month.title', {month: formatMonth(first, 'th')}),
    crumbs: [],
    back: lateEntriesPath,
    office: await readSetting(deps.db, 'office.name', today),
    lead: t('paperRecord.month.lead', {day: today, name: caller.actor.name}),
    sections: [
      ...(await signatureSections(deps, shown.reverse())),
      section('paperRecord.month.uncounted', heads, await buildUnconfirmedRows(deps, ability, month)),
      section('paperRecord.month.alerts', ['alert.one'], alertCells),
    ],
    others: t('paperRecord.month.others', counts),
  }
  const neighbours = [addDays(first, -1), addDays(first, 31)].map((day) => day.slice(0, 7))
  const notes = neighbours
    .filter((other) => other >= '2000' && other <= today)
    .map((other) => ({
      text: translatorFor(ctx)('paperRecord.month.other', {month: formatMonth(`${other}-01`, lang)}),
      href: `${monthlySignatureSheetPath}?month=${other}`,
    }))
  await showDocument(ctx, deps, 'late-entries/month', model, notes)
}
