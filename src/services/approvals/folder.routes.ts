// A signature folder holds several approval requests that are printed together, signed on paper, and recorded together
// with one scan.
import {approverOffices, type Deps, type Tx} from '#core'
import {idPattern, invalid, type Problem, Refusal} from '#lib'
import type {input} from '#services/api'
import {showCombinedDocuments} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {type Ctx, field, formGroup, type Input, type Routes, redirectAfterChange, rowField, translatorFor} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import type {VisibleDecision} from './decision.page.ts'
import {decisionById, findVisibleDecision, listDecisionSteps} from './decision.store.ts'
import {batchSigningPath, listStepOutcomes, maxRequestsPerSigningBatch} from './decision.ts'
import {listRequestDifferences} from './differences.ts'
import {inboxListPath} from './inbox.page.ts'
import {type PaperSignatureInput, recordPaperSignatures} from './on-paper.actions.ts'
import {
  buildSignatureSection,
  buildStepSignerWidgets,
  defaultSignerOption,
  listStepsOpenForPaperSignature,
  optionalSignatureFields,
  pickFormFields,
  type StepOpenForPaperSignature,
  scanField,
} from './paper-form.ts'
import {buildApprovalRequestPrintout} from './print.routes.ts'
import {isSecretRequest} from './secret-request.ts'
import type {DecisionStepTable} from './tables.ts'

const buildOfficeRows = (keys: readonly string[]) => field.rows({keys, fieldsOf: () => optionalSignatureFields})

const fields = {
  papers: field.custom(
    {kind: 'checkboxes', label: 'decision.folder.papers', help: 'decision.folder.papersHelp'},
    optionalCheckboxValuesSchema(),
  ),
  offices: buildOfficeRows([]),
  scan: field.file({...scanField, help: 'decision.folder.scanHelp'}),
}

/**
 * In batch signing, the signer and date are entered once for each group of approval steps. This returns a step's group:
 * the signing position, such as governor, or the unit's ID if a unit head signs.
 */
const signerGroupKey = ({office, unitId}: DecisionStepTable): string => (office === 'unit-head' ? unitId : office)

/**
 * Returns the value of a request's checkbox in the batch signing form. The value includes the request's version. If the
 * request moves on to another approver before the form is submitted, the signature is then not recorded for the wrong
 * approver.
 */
const checkboxValue = ({id, version}: VisibleDecision): string => `${id}.${version}`

type FolderRequest = {decision: VisibleDecision; stops: StepOpenForPaperSignature[]}

export function batchSigningRoutes(router: Routes, deps: Deps): void {
  router.get(`${batchSigningPath}/print`, (ctx) => printFolder(ctx, deps))
  formGroup(router, deps, {
    messages: 'decision',
    keyOf: () => 'decision.folder',
    above: (_, t) => [{label: t('decision.navPaper'), href: inboxListPath('paper')}],
  })('folder', {
    path: batchSigningPath,
    load: (ctx: Ctx) => loadFolder(ctx, deps),
    elsewhere: ({papers}) => (papers.length === 0 ? nothingChosen : null),
    fields,
    adapt: ({offices}) => ({offices: buildOfficeRows(offices.map(({key}) => key))}),
    widgets({papers, offices}) {
      const options = papers.map(({decision}) => ({value: checkboxValue(decision), label: decision.title}))
      const signers = offices.map(({able, key}) => buildStepSignerWidgets(able, (part) => rowField(part, key)))
      return Object.assign({papers: {options}}, ...signers)
    },
    values: ({papers, offices}) => ({
      papers: papers.map(({decision}) => checkboxValue(decision)),
      ...Object.fromEntries(offices.map((office) => [rowField('signer', office.key), defaultSignerOption(office)])),
    }),
    lead: ({left}, t) => ({
      more: left > 0 ? t('decision.folder.left', {count: left, most: maxRequestsPerSigningBatch}) : '',
    }),
    view: 'approvals/paper/record',
    model: async ({papers, offices}, {form, page}, ctx) => ({
      ...(await page()),
      differences: await folderDifferences(ctx, deps, papers),
      first: pickFormFields(form, 'papers'),
      sections: offices.map(({key, post}) => buildSignatureSection(form, post, (part) => rowField(part, key))),
      last: pickFormFields(form, 'scan'),
    }),
    check: ({papers = []}) => (papers.length === 0 ? [buildFieldError('papers', 'decision.folder.none')] : []),
    run: (tx, {papers}, input) => recordFolder(tx, deps, papers, input),
    flash: (values) => ({key: values.toAmend > 0 ? 'decision.folder.saidToAmend' : 'decision.folder.said', values}),
  })
}

const nothingChosen = {location: inboxListPath('paper'), flash: {key: 'decision.folder.nothing'}}

/**
 * Loads the open approval requests that the user selected for signing together in one paper folder. Confidential
 * requests are excluded, because the folder passes through other hands as one set of papers.
 */
async function loadSelectedRequests(ctx: Ctx, deps: Deps) {
  const ticked = [(ctx.method === 'POST' ? ctx.state.body.papers : ctx.query.papers) ?? []].flat()
  const ids = [...new Set(ticked.map((each) => String(each).split('.')[0] ?? ''))].filter((id) => idPattern.test(id))
  const requests: VisibleDecision[] = []
  for (const id of ids.slice(0, maxRequestsPerSigningBatch)) {
    const known = await findVisibleDecision(deps.db, ctx.state.caller.ability, id)
    if (known?.state === 'open' && !(await isSecretRequest(deps, known))) requests.push(known)
  }
  return {requests, asked: ids.length}
}

async function loadFolder(ctx: Ctx, deps: Deps) {
  const {requests, asked} = await loadSelectedRequests(ctx, deps)
  const papers: FolderRequest[] = []
  for (const decision of requests) {
    const stops = await listStepsOpenForPaperSignature(
      deps,
      ctx.state.caller.ability,
      decision,
      await listDecisionSteps(deps.db, decision.id),
    )
    if (stops.length > 0) papers.push({decision, stops})
  }
  const lowestFirst = papers
    .flatMap(({stops}) => stops)
    .sort((one, other) => approverOffices.indexOf(one.step.office) - approverOffices.indexOf(other.step.office))
  const offices = [...Map.groupBy(lowestFirst, ({step}) => signerGroupKey(step))].map(async ([key, stops]) => {
    const {step, printedId: first} = stops[0] as StepOpenForPaperSignature
    const printedId = stops.every((stop) => stop.printedId === first) ? first : null
    const able = [...new Map(stops.flatMap((stop) => stop.able).map((each) => [each.id, each])).values()]
    return {
      key,
      step,
      able,
      printedId,
      post: formatOfficePosition(step.office, await loadOfficeNames(deps, deps.db, step.unitId)),
    }
  })
  return {papers, offices: await Promise.all(offices), left: asked - papers.length}
}

/**
 * Builds a warning that lists the requests in a signing batch whose data has changed since submission. Only titles are
 * shown, because the governor's front office may not read the requests' content.
 */
async function folderDifferences(ctx: Ctx, deps: Deps, papers: FolderRequest[]) {
  const t = translatorFor(ctx)
  const items: string[] = []
  for (const {decision} of papers)
    if ((await listRequestDifferences(deps, deps.db, decision)).length > 0) items.push(decision.title)
  return items.length === 0
    ? null
    : {title: t('decision.folder.outdated'), text: t('decision.difference.unsigned.text'), items, update: null}
}

/**
 * Records the paper signatures for a batch of approval requests that the user ticked. Each signature counts as agreeing
 * or approving, and all are saved in one transaction.
 * @throws Refusal invalid, naming each request that fails
 */
async function recordFolder(tx: Tx, deps: Deps, papers: FolderRequest[], input: Input<typeof fields>) {
  const ticked = papers.filter(({decision}) => input.papers.includes(checkboxValue(decision)))
  if (ticked.length < new Set(input.papers).size) throw invalid([buildFieldError('papers', 'decision.folder.movedOn')])
  const fieldOf = (part: string, step: DecisionStepTable) => rowField(part, signerGroupKey(step))
  const problems = new Map<string, Problem>()
  const failed: string[] = []
  let toAmend = 0
  for (const {decision, stops} of ticked) {
    const pens = new Map<number, PaperSignatureInput>()
    for (const {step} of stops) {
      const {signedOn, ...signer} = input.offices.find(
        ({key}) => key === signerGroupKey(step),
      ) as (typeof input.offices)[number]
      const [outcome] = listStepOutcomes(step.kind)
      if (signedOn) pens.set(step.place, {...signer, signedOn, outcome, words: null, returnTo: null})
    }
    try {
      if (pens.size === 0)
        throw invalid([
          buildFieldError(fieldOf('signedOn', (stops[0] as StepOpenForPaperSignature).step), 'form.required'),
        ])
      await recordPaperSignatures(tx, deps, decision.id, {
        version: decision.version,
        pens,
        scan: input.scan,
        fieldOf,
        inFolder: true,
      })
      if ((await decisionById(tx.db, decision.id))?.toAmendSince) toAmend += 1
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      failed.push(decision.title)
      for (const problem of error.problems) problems.set(problem.field, problem)
    }
  }
  if (failed.length === 0) return {count: ticked.length, toAmend}
  const message = {key: 'decision.folder.failed', values: {titles: failed.join(', ')}}
  throw invalid([{field: 'papers', message}, ...problems.values()])
}

async function printFolder(ctx: Ctx, deps: Deps): Promise<void> {
  const {requests, asked} = await loadSelectedRequests(ctx, deps)
  const readable = requests.filter((each) => each.readable)
  if (readable.length === 0) return redirectAfterChange(ctx, nothingChosen.location, nothingChosen.flash)
  const t = translatorFor(ctx)
  const cover = {
    title: 'แฟ้มเสนอ',
    crumbs: [],
    back: inboxListPath('paper'),
    papers: readable.map(({title}) => title),
  }
  const left = {
    text: t('decision.folder.left', {count: asked - readable.length, most: maxRequestsPerSigningBatch}),
    href: null,
  }
  const sheets = await Promise.all(readable.map((each) => buildApprovalRequestPrintout(ctx, deps, each)))
  const all = [{view: 'approvals/paper/cover', model: cover}, ...sheets.flatMap((each) => each.sheets)] as const
  await showCombinedDocuments(ctx, deps, all, [
    ...sheets.flatMap((each) => each.outdated),
    ...(asked > readable.length ? [left] : []),
  ])
}
