// A month on one sheet, for a governor who never signs in: what was recorded as signed, and what one person did alone.
import {type Caller, canSome, type Deps, recordKinds, translator} from '#core'
import {notFound} from '#lib'
import {alertHeads, alertRows, readableAlerts} from '#services/alerts'
import {showDocument} from '#services/documents'
import {type Disclosed, disclosedNames, withDisclosure} from '#services/history'
import {readSetting} from '#services/settings'
import {addDays, type Day, formatDay, formatMonth} from '#thai'
import {type Ctx, queryOf, translatorFor} from '#web'
import {allComparisons, withParts} from './comparison.store.ts'
import {listedEntries} from './paper-record.store.ts'
import {actLabel, lateEntriesPath, monthPath, type PaperRecordTable} from './paper-record.ts'
import {signerNote} from './signer.page.ts'

const t = translator('th')
const short = (day: Day) => formatDay(day, 'th', 'short')

/** The sheet passes through many hands, so it names no secret record, even if whoever prints it may read that. */
async function withoutSecrets<Row extends {subject: string; subjectId: string}>(deps: Deps, rows: Disclosed<Row>[]) {
  for (const row of rows)
    if (await recordKinds(deps).get(row.subject)?.isSecret?.(deps, row.subjectId)) row.access = 'secret'
  return rows
}

async function signatureRows(deps: Deps, entries: Disclosed<PaperRecordTable>[]): Promise<string[][]> {
  const names = await disclosedNames(deps, entries, 'th')
  const rows = entries.map(async (entry) => {
    const {access, subjectId, paperNumber: number, withdrawnOn: day, doneOn, recordedOn} = entry
    if (access === 'secret')
      return [t('paperRecord.secret'), t('paperRecord.withheld'), short(doneOn), short(recordedOn)]
    const record = names.get(subjectId) ?? t(recordKinds(deps).get(entry.subject)?.label ?? 'paperRecord.one')
    const parts = [record, t(await actLabel(deps, entry)), number && t('paperRecord.panel.number', {number})]
    const act = parts.filter(Boolean).join(' · ')
    return [
      day ? t('paperRecord.withdrawnOn', {act, day}) : act,
      [entry.signer, signerNote(entry, t)].filter(Boolean).join(' · '),
      short(doneOn),
      `${short(recordedOn)} ${entry.recordedByName}`,
    ]
  })
  return Promise.all(rows)
}

async function rejectedRows(deps: Deps, caller: Caller, month: string): Promise<string[][]> {
  const rejected = allComparisons(deps.db).where('state', '=', 'rejected').where('closedOn', 'like', `${month}-%`)
  return (await withParts(deps, caller, await rejected.execute())).map((row) =>
    row.secret
      ? [t('paperRecord.secret'), t('paperRecord.withheld'), short(row.doneOn), t('paperRecord.withheld')]
      : [t(row.label), row.signer ?? '', short(row.doneOn), row.recordedByName],
  )
}

function section(title: string, heads: string[], rows: string[][]) {
  const head = heads.map((key) => ({text: t(key), number: false}))
  const cells = rows.map((row) => row.map((text, at) => ({text, number: false, column: head[at]?.text})))
  return {title: t(title, {count: rows.length}), head, rows: cells}
}

const heads = ['paperRecord.one', 'paperRecord.field.signer', 'paperRecord.field.doneOn', 'paperRecord.month.typed']

export async function showMonth(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  const today = deps.clock.today()
  const {month = today.slice(0, 7)} = queryOf(ctx)
  const first = `${month}-01`
  if (!canSome(ability, 'list', 'PaperRecord') || !/^20\d\d-(0[1-9]|1[0-2])$/.test(month) || first > today)
    throw notFound()
  const signed = listedEntries(deps.db, ability)
    .where('signer', 'is not', null)
    .where('recordedOn', 'like', `${month}-%`)
  const all = await withoutSecrets(deps, await withDisclosure(deps, ability, await signed.execute()))
  const shown = all.filter(({signerOffice, access}) => signerOffice !== 'unit-head' || access === 'secret').reverse()
  const alerts = await withoutSecrets(deps, await readableAlerts(deps, ability, {month}))
  const alertCells = (await alertRows(deps, alerts.reverse(), 'th')).map(({name, cells}) => [name, ...cells])
  const model = {
    title: t('paperRecord.month.title', {month: formatMonth(first, 'th')}),
    crumbs: [],
    back: lateEntriesPath,
    office: await readSetting(deps.db, 'office.name', today),
    lead: t('paperRecord.month.lead', {day: today, name: caller.actor.name}),
    sections: [
      section('paperRecord.month.signed', heads, await signatureRows(deps, shown)),
      section('paperRecord.month.rejected', heads, await rejectedRows(deps, caller, month)),
      section('paperRecord.month.alerts', alertHeads, alertCells),
    ],
    others: all.length > shown.length ? t('paperRecord.month.others', {count: all.length - shown.length}) : null,
  }
  const neighbours = [addDays(first, -1), addDays(first, 31)].map((day) => day.slice(0, 7))
  const notes = neighbours
    .filter((other) => other >= '2000' && other <= today)
    .map((other) => ({
      text: translatorFor(ctx)('paperRecord.month.other', {month: formatMonth(`${other}-01`, lang)}),
      href: `${monthPath}?month=${other}`,
    }))
  await showDocument(ctx, deps, 'from-paper/month', model, notes)
}
