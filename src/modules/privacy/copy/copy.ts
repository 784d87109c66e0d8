// Builds the copy of all personal data that Mukda holds on an official: a readable document and the official's
// attachments.

import {Readable} from 'node:stream'
import {ZipFile} from 'yazl'
import {type Caller, type Deps, nobody, translator} from '#core'
import {emptyLayout, readSheet, wordFile} from '#services/documents'
import {fileContent, fileName, fileSize} from '#services/files'
import type {Block} from '#services/live-pages'
import {leftOut} from '../activity/activity.tables.ts'
import {documentOf, documentView} from '../paper.ts'
import {accountsOf, filesAbout, type Person, type Row, rowsAbout} from './copy.store.ts'
import {describeRow, namesFor, tableName} from './copy.text.ts'

type Of = {officialId: string; applicant: string; unitId: string; back: string}

const byDay = (one: Row, other: Row) => String(one.validFrom ?? '').localeCompare(String(other.validFrom ?? ''))

/**
 * Loads the official's accounts and permissions for the copy. Roles are ignored, because the data that a role gives
 * access to belongs to the office, not to the official.
 */
async function personOf(deps: Deps, {actor, ability}: Caller, officialId: string): Promise<Person> {
  const his = await deps.abilityOf({...nobody, kind: 'account', accountId: officialId, officialId})
  const bearer = actor.officialId === officialId ? null : ability
  return {officialId, accountIds: await accountsOf(deps.db, officialId), his, bearer}
}

export async function copyOf(deps: Deps, caller: Caller, {officialId, applicant, unitId, back}: Of) {
  const t = translator('th')
  const person = await personOf(deps, caller, officialId)
  const tables = await rowsAbout(deps, person)
  const all = tables.flatMap(({rows}) => rows)
  const names = await namesFor(deps, all)
  const found = await filesAbout(deps, person, all)
  const files = found.map((file, at) => ({...file, name: `${at + 1} ${fileName(deps, file)}`}))
  const blocks: Block[] = [{text: t('held.lead', {name: applicant})}]
  if (person.bearer) blocks.push({text: t('held.byBearer')})
  for (const it of tables.toSorted((one, other) => one.rank - other.rank)) {
    const rows = await Promise.all(it.rows.toSorted(byDay).map((row) => describeRow(deps, it, row, names)))
    const inLines = rows.map((facts, at) => [String(at + 1), facts.map((fact) => fact.join(': ')).join(' · ')])
    const table =
      rows.length === 1
        ? {head: [t('privacy.what'), t('privacy.said')], rows: rows[0] ?? []}
        : {head: [t('held.nth'), t('privacy.said')], rows: inLines}
    blocks.push({heading: tableName(deps, it, 'th'), table})
  }
  const listed = {head: [t('held.file'), t('held.size')], rows: files.map(({name, size}) => [name, fileSize(size)])}
  blocks.push({heading: t('held.files'), ...(files.length > 0 ? {table: listed} : {text: t('file.none')})})
  blocks.push({heading: t('held.without'), text: t('held.never')})
  blocks.push(...leftOut.map((why, at) => ({text: `(${at + 1}) ${t(`held.leftOut.${why}`)}`})))
  const {model} = await documentOf(deps, deps.db, unitId, {
    title: t('held.title'),
    on: deps.clock.today(),
    back,
    blocks,
  })
  return {model, files}
}

/**
 * Streams a ZIP archive of the Word document and the attachments. Attachments are read into memory one chunk at a time.
 */
export async function zipOf(deps: Deps, {model, files}: Awaited<ReturnType<typeof copyOf>>): Promise<Readable> {
  const zip = new ZipFile()
  const pieces = zip.outputStream as Readable
  const sheet = readSheet(deps.render(documentView, {...model, ...emptyLayout}, 'th'))
  zip.addBuffer(Buffer.from(await wordFile(deps, sheet, model.title)), `${model.title}.docx`)
  for (const {id, name} of files) {
    const content = Readable.from(fileContent(deps, id)).on('error', (error) => pieces.destroy(error))
    zip.addReadStream(content, name.replace(/[\\/:]/g, '-'), {compress: false})
  }
  zip.end()
  return pieces
}
