// Makes the samples again as a deputy governor would sign them.
import type {Deps} from '#core'
import {once} from '#lib'
import {listDecisionSteps, loadApprovalKinds} from '#services/approvals'
import {
  applyWording,
  type DocumentViewAndModel,
  fillRestrictedPassagesInModel,
  loadDocumentSigning,
  parseDocumentHtml,
  readSignatureLines,
  redactPassages,
} from '#services/documents'
import {listSignatureLinesInSheet, replaceSignatureInSheet} from '#services/documents/draft/signing.ts'
import {composeDocument} from '#services/documents/layout/compose.ts'
import {writeDocumentForPage} from '#services/documents/layout/output.ts'
import {loadDocumentOutput, readStationery, renderSheet} from '#services/documents/layout/stationery.ts'
import {replaceDocumentInPageHtml, serialiseDocumentHtml} from '#services/documents/sheet-html.ts'
import {nullIfRefused} from '#services/documents/template.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {appendQueryParameter, type DocumentSample} from './sample.ts'
import {
  type DeputyMandate,
  hasStoredSignature,
  isSignedForGovernor,
  listSignatures,
  mayDeputySign,
} from './signed-kinds.ts'

const namesDeputy = (html: string): boolean => html.includes(`(${deputyName})`)
const isGovernorPosition = (line: string): boolean => line.startsWith('ผู้ว่าราชการจังหวัด')

/** Draws a document from its record. If it has a list of who may sign, it names the usual signer. */
async function drawFromTemplate({office: {deps}, source, client}: DocumentSample) {
  const drawn = await source?.template.draw(deps, deps.db, source.subjectId)
  if (!source || !drawn) return null
  const {model} = await applyWording(deps.db, source.template.name, source.subjectId, drawn, drawn.signing?.signers[0])
  const caller = await loadCallerOfClient(deps, client)
  const author = await source.template.requireAuthor?.(deps, deps.db, caller, source.subjectId).catch(nullIfRefused)
  const filled = fillRestrictedPassagesInModel(model, author?.fill ?? {})
  return {view: source.template.view, model: filled, hasSigners: drawn.signing !== undefined}
}

/** Draws the copy for signing of a document that is signed through an approval request. */
async function drawSigningCopy({office: {deps}, source, address, client}: DocumentSample) {
  const subjectIds = [source?.subjectId ?? '', ...address.split(/[/?=&]/).reverse()]
  const requests = await deps.db.selectFrom('decision').selectAll().where('subjectId', 'in', subjectIds).execute()
  // One record can have several documents, such as a plan and its report.
  const own = requests.filter(({matter}) => matter === source?.template.name)
  for (const {id, matter, subjectId, unitId} of (own.length > 0 ? own : requests).toReversed()) {
    const kind = (await loadApprovalKinds(deps.modules)).get(matter)
    if (!kind?.toSign || (await listDecisionSteps(deps.db, id)).at(-1)?.office !== 'governor') continue
    const [{lines}] = (await loadDocumentSigning(deps, deps.db, {unitId, matter})).signers
    const copies = await kind.toSign(deps.db, subjectId, lines, await loadCallerOfClient(deps, client), deps)
    const [copy] = [copies ?? []].flat()
    if (copy) return copy
  }
  return null
}

async function redraw(sample: DocumentSample, deputyAccountId: string): Promise<string> {
  const {html, client, address, form} = sample
  const drawn = await drawFromTemplate(sample)
  const sheet = drawn?.hasSigners ? drawn : isSignedForGovernor(sample) && (await drawSigningCopy(sample))
  if (sheet) return renderPage(sample, sheet)
  if (form) return html
  // A request knows its signers by account. A leave form has no request, and knows them by office and account.
  const signerId = sample.name.startsWith('personnel-leave') ? `governor.${deputyAccountId}` : deputyAccountId
  return (await client.get(appendQueryParameter(address, `signer=${signerId}`))).text
}

async function renderPage({office: {deps}, html}: DocumentSample, sheet: DocumentViewAndModel): Promise<string> {
  const stationery = await readStationery(deps.db, deps.clock.today())
  const document = composeDocument({sheet: renderSheet(deps, sheet.view, sheet.model, stationery)})
  const page = replaceDocumentInPageHtml(html, writeDocumentForPage(await loadDocumentOutput(deps, document, false)))
  return redactPassages(page, () => true)
}

/** Writes the deputy into the archived sheet, as Mukda does when the signer of a signed paper is corrected. */
function correctSigner({html}: DocumentSample, lines: string[]): string {
  const main = parseDocumentHtml(html)
  const signed = listSignatureLinesInSheet(main)
  const at = signed.findLastIndex(isGovernorPosition)
  const nameAt = signed.findLastIndex((line, index) => index < at && line.startsWith('('))
  const from = {name: null, lines: signed.slice(nameAt, at + 1)}
  const to = {name: deputyName, lines: [...lines, ...signed.slice(at, at + 1)]}
  return nameAt < 0
    ? html
    : replaceDocumentInPageHtml(html, serialiseDocumentHtml(replaceSignatureInSheet(main, from, to)))
}

/** Replaces every stored signature for the governor with the deputy's, and returns a function that restores them. */
async function storeDeputySignature({db}: Deps, lines: string[]) {
  const restores: (() => Promise<unknown>)[] = []
  for (const row of await db
    .selectFrom('signature')
    .select(['id', 'lines', 'signer'])
    .where('source', '<>', 'original')
    .execute()) {
    const position = readSignatureLines(row.lines ?? '[]').find(isGovernorPosition)
    if (!position) continue
    const store = (columns: Omit<typeof row, 'id'>) =>
      db.updateTable('signature').set(columns).where('id', '=', row.id).execute()
    await store({lines: JSON.stringify([...lines, position]), signer: deputyName})
    restores.push(() => store(row))
  }
  return () => Array.fromAsync(restores, (restore) => restore())
}

/** Draws a signed document again from its record, in which the deputy's signature is stored. */
async function redrawSigned(sample: DocumentSample, lines: string[]): Promise<string> {
  const {source, client, address, isArchived} = sample
  const drawn = isArchived && source && (await drawFromTemplate(sample))
  const html = drawn ? await renderPage(sample, drawn) : (await client.get(address)).text
  return namesDeputy(html) ? html : correctSigner(sample, lines)
}

/**
 * Returns the samples that name the deputy under these mandates, of which the last is expected to apply. The mandates
 * are removed again afterwards.
 */
export async function collectDeputySamples(samples: readonly DocumentSample[], ...kinds: DeputyMandate[]) {
  const kind = kinds.at(-1)
  const found: DocumentSample[] = []
  for (const [{deps}, own] of Map.groupBy(samples, ({office}) => office)) {
    const add = (sample: DocumentSample, html: string) => {
      const word = once(() => buildWordFile(parseDocumentHtml(html), sample.title))
      if (namesDeputy(html)) found.push({...sample, name: `${sample.name}--${kind}`, html, word, isArchived: false})
    }
    const orders = kinds.map((each) => ({kind: each, fromDay: '2000-01-01'}))
    const accountId = (await insertDeputyWithMandates(deps, ...orders)).replace('governor.', '')
    const stored = own.filter((sample) => hasStoredSignature(sample) && isSignedForGovernor(sample))
    for (const sample of own) if (!stored.includes(sample)) add(sample, await redraw(sample, accountId))
    if (kind) {
      const lines = deputySignature(kind)
      const restore = await storeDeputySignature(deps, lines)
      for (const sample of stored) if (mayDeputySign(sample, kind)) add(sample, await redrawSigned(sample, lines))
      await restore()
    }
    await deps.db.deleteFrom('mandate').where('accountId', '=', accountId).execute()
  }
  return found
}

/** Lists the samples that a deputy may sign under the mandate, but for which `made` has none with the right lines. */
export function listMissingDeputySamples(
  samples: readonly DocumentSample[],
  made: readonly DocumentSample[],
  kind: DeputyMandate,
): string[] {
  const signature = `${deputySignature(kind).join(' ')} ผู้ว่าราชการจังหวัด`
  const right = made.filter(({html}) =>
    listSignatures(html).some((lines) => lines.includes(signature) && !/\) *\(นายปิติ/.test(lines)),
  )
  return samples
    .filter((sample) => isSignedForGovernor(sample) && mayDeputySign(sample, kind))
    .map(({name}) => `${name}--${kind}`)
    .filter((name) => !right.some((each) => each.name === name))
}
