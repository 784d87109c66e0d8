// Builds the copy of all personal data that Mukda holds on an official: a readable document and the official's
// attachments.

import {Readable} from 'node:stream'
import {anonymousActor, type Caller, type Deps, translator} from '#core'
import {streamZip} from '#lib/zip'
import {buildDocumentWordFile} from '#services/documents'
import {formatFileSize, readFileName, streamFileContent} from '#services/files'
import type {GeneratedReportBlock} from '#services/live-pages'
import {dataCopyExclusionReasons} from '../activity/activity.tables.ts'
import {buildPrivacyDocument, privacyDocumentView} from '../paper.ts'
import {
  type DataSubject,
  listDataSubjectAccountIds,
  listPersonalDataFiles,
  loadPersonalDataRows,
  type PersonalDataRow,
} from './copy.store.ts'
import {describePersonalDataRow, loadReferencedRecordNames, personalDataTableLabel} from './copy.text.ts'

type CopyRequest = {officialId: string; applicant: string; unitId: string; back: string}

const byDay = (one: PersonalDataRow, other: PersonalDataRow) =>
  String(one.validFrom ?? '').localeCompare(String(other.validFrom ?? ''))

/**
 * Loads the accounts and permissions of an official who asked for a copy of their personal data. The permissions leave
 * out the official's roles, because data seen through a role belongs to the office.
 */
async function loadDataSubject(deps: Deps, {actor, ability}: Caller, officialId: string): Promise<DataSubject> {
  const his = await deps.abilityOf({...anonymousActor, kind: 'account', accountId: officialId, officialId})
  const bearer = actor.officialId === officialId ? null : ability
  return {officialId, accountIds: await listDataSubjectAccountIds(deps.db, officialId), his, bearer}
}

export async function buildPersonalDataCopy(
  deps: Deps,
  caller: Caller,
  {officialId, applicant, unitId, back}: CopyRequest,
) {
  const t = translator('th')
  const person = await loadDataSubject(deps, caller, officialId)
  const tables = await loadPersonalDataRows(deps, person)
  const all = tables.flatMap(({rows}) => rows)
  const names = await loadReferencedRecordNames(deps, all)
  const found = await listPersonalDataFiles(deps, person, all)
  const files = found.map((file, at) => ({...file, name: `${at + 1} ${readFileName(deps, file)}`}))
  const blocks: GeneratedReportBlock[] = [{text: t('held.lead', {name: applicant})}]
  if (person.bearer) blocks.push({text: t('held.byBearer')})
  for (const it of tables.toSorted((one, other) => one.rank - other.rank)) {
    const rows = await Promise.all(it.rows.toSorted(byDay).map((row) => describePersonalDataRow(deps, it, row, names)))
    const inLines = rows.map((facts, at) => [String(at + 1), facts.map((fact) => fact.join(': ')).join(' · ')])
    const table =
      rows.length === 1
        ? {head: [t('privacy.what'), t('privacy.said')], rows: rows[0] ?? []}
        : {head: [t('held.nth'), t('privacy.said')], rows: inLines}
    blocks.push({heading: personalDataTableLabel(deps, it, 'th'), table})
  }
  const listed = {
    head: [t('held.file'), t('held.size')],
    rows: files.map(({name, size}) => [name, formatFileSize(size)]),
  }
  blocks.push({heading: t('held.files'), ...(files.length > 0 ? {table: listed} : {text: t('file.none')})})
  blocks.push({heading: t('held.without'), text: t('held.never')})
  blocks.push(...dataCopyExclusionReasons.map((why, at) => ({text: `(${at + 1}) ${t(`held.leftOut.${why}`)}`})))
  const {model} = await buildPrivacyDocument(deps, deps.db, unitId, {
    title: t('held.title'),
    on: deps.clock.today(),
    back,
    blocks,
  })
  return {model, files}
}

type PersonalDataCopy = Awaited<ReturnType<typeof buildPersonalDataCopy>>

/**
 * Streams a ZIP archive of the Word document and the attachments. Attachments are read into memory one chunk at a time.
 */
export async function zipPersonalDataCopy(
  deps: Deps,
  {model, files}: {model: PersonalDataCopy['model']; files: readonly {id: string; name: string}[]},
): Promise<Readable> {
  const content = await buildDocumentWordFile(deps, {view: privacyDocumentView, model})
  const attachments = files.map(({id, name}) => ({
    name: name.replace(/[\\/:]/g, '-'),
    content: streamFileContent(deps, id),
    options: {compress: false},
  }))
  return Readable.from(streamZip([{name: `${model.title}.docx`, content}, ...attachments]))
}
