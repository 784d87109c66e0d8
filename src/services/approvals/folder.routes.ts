// A signature folder holds several approval requests that are printed together, signed on paper, and recorded together
// with one scan.
import {offices as allOffices, type Deps, type Tx} from '#core'
import {idPattern, invalid, type Problem, Refusal} from '#lib'
import {showTogether} from '#services/documents'
import {type Ctx, done, field, formGroup, type Input, type Routes, rowField, translatorFor} from '#web'
import {anyTicked, problemAt} from '#web/fields'
import type {Known} from './decision.page.ts'
import {decisionById, knownDecision, stepsOf} from './decision.store.ts'
import {folderPath, mostInFolder, outcomesOf} from './decision.ts'
import {differencesOf} from './differences.ts'
import {listPath} from './inbox.page.ts'
import {officeNames} from './office-names.ts'
import {type Pen, recordTrip} from './on-paper.actions.ts'
import {
  fieldsNamed,
  officeFields,
  type Stop,
  scanField,
  sectionOf,
  signerWidgets,
  stopsOf,
  usualSigner,
} from './paper-form.ts'
import {sheetsOf} from './print.routes.ts'
import {isSecretRequest} from './secret-paper.ts'
import {postOf} from './signature.ts'
import type {DecisionStepTable} from './tables.ts'

const officesOf = (keys: readonly string[]) => field.rows({keys, fieldsOf: () => officeFields})

const fields = {
  papers: field.custom(
    {kind: 'checkboxes', label: 'decision.folder.papers', help: 'decision.folder.papersHelp'},
    anyTicked(),
  ),
  offices: officesOf([]),
  scan: field.file({...scanField, help: 'decision.folder.scanHelp'}),
}

/** Returns the key that groups steps which share one signer and date: the office, or the unit's id for a unit head. */
const keyOf = ({office, unitId}: DecisionStepTable): string => (office === 'unit-head' ? unitId : office)

/**
 * Returns a request's checkbox value. It includes the version, so that a request that has advanced is not signed at a
 * step the user did not see.
 */
const tickOf = ({id, version}: Known): string => `${id}.${version}`

type Paper = {decision: Known; stops: Stop[]}

export function folderRoutes(router: Routes, deps: Deps): void {
  router.get(`${folderPath}/print`, (ctx) => printFolder(ctx, deps))
  formGroup(router, deps, {
    messages: 'decision',
    keyOf: () => 'decision.folder',
    above: (_, t) => [{label: t('decision.nav'), href: listPath('proposed')}],
  })('folder', {
    path: folderPath,
    load: (ctx: Ctx) => loadFolder(ctx, deps),
    elsewhere: ({papers}) => (papers.length === 0 ? nothingChosen : null),
    fields,
    adapt: ({offices}) => ({offices: officesOf(offices.map(({key}) => key))}),
    async widgets({papers, offices}, _, ctx) {
      const options = papers.map(({decision}) => ({value: tickOf(decision), label: decision.title}))
      const signers = offices.map((office) => signerWidgets(ctx, deps, office, (part) => rowField(part, office.key)))
      return Object.assign({papers: {options}}, ...(await Promise.all(signers)))
    },
    values: ({papers, offices}) => ({
      papers: papers.map(({decision}) => tickOf(decision)),
      ...Object.fromEntries(offices.map(({key, able}) => [rowField('signer', key), usualSigner(able)])),
    }),
    lead: ({left}, t) => ({more: left > 0 ? t('decision.folder.left', {count: left, most: mostInFolder}) : ''}),
    view: 'approvals/paper/record',
    model: async ({papers, offices}, {form, page}, ctx) => ({
      ...(await page()),
      differences: await folderDifferences(ctx, deps, papers),
      first: fieldsNamed(form, 'papers'),
      sections: offices.map(({key, post}) => sectionOf(form, post, (part) => rowField(part, key))),
      last: fieldsNamed(form, 'scan'),
    }),
    check: ({papers = []}) => (papers.length === 0 ? [problemAt('papers', 'decision.folder.none')] : []),
    run: (tx, {papers}, input) => recordFolder(tx, deps, papers, input),
    flash: (values) => ({key: values.toAmend > 0 ? 'decision.folder.saidToAmend' : 'decision.folder.said', values}),
  })
}

const nothingChosen = {location: listPath('proposed'), flash: {key: 'decision.folder.nothing'}}

/** Loads the selected open requests. Confidential requests are excluded, because a folder's scan is not encrypted. */
async function chosen(ctx: Ctx, deps: Deps) {
  const ticked = [(ctx.method === 'POST' ? ctx.state.body.papers : ctx.query.papers) ?? []].flat()
  const ids = [...new Set(ticked.map((each) => String(each).split('.')[0] ?? ''))].filter((id) => idPattern.test(id))
  const requests: Known[] = []
  for (const id of ids.slice(0, mostInFolder)) {
    const known = await knownDecision(deps.db, ctx.state.caller.ability, id)
    if (known?.state === 'open' && !(await isSecretRequest(deps, known))) requests.push(known)
  }
  return {requests, asked: ids.length}
}

async function loadFolder(ctx: Ctx, deps: Deps) {
  const {requests, asked} = await chosen(ctx, deps)
  const papers: Paper[] = []
  for (const decision of requests) {
    const stops = await stopsOf(deps, ctx.state.caller.ability, decision, await stepsOf(deps.db, decision.id))
    if (stops.length > 0) papers.push({decision, stops})
  }
  const lowestFirst = papers
    .flatMap(({stops}) => stops)
    .sort((one, other) => allOffices.indexOf(one.step.office) - allOffices.indexOf(other.step.office))
  const offices = [...Map.groupBy(lowestFirst, ({step}) => keyOf(step))].map(async ([key, stops]) => {
    const {step} = stops[0] as Stop
    const able = [...new Map(stops.flatMap((stop) => stop.able).map((each) => [each.id, each])).values()]
    return {key, step, able, post: postOf(step.office, await officeNames(deps, deps.db, step.unitId))}
  })
  return {papers, offices: await Promise.all(offices), left: asked - papers.length}
}

/**
 * Builds the notice of the folder's outdated requests. It lists only their titles, because the front office may not
 * read more.
 */
async function folderDifferences(ctx: Ctx, deps: Deps, papers: Paper[]) {
  const t = translatorFor(ctx)
  const items: string[] = []
  for (const {decision} of papers)
    if ((await differencesOf(deps, deps.db, decision)).length > 0) items.push(decision.title)
  return items.length === 0
    ? null
    : {title: t('decision.folder.outdated'), text: t('decision.difference.unsigned.text'), items, update: null}
}

/**
 * Records every selected request as agreed or approved, in one transaction.
 * @throws Refusal invalid, naming each request that fails
 */
async function recordFolder(tx: Tx, deps: Deps, papers: Paper[], input: Input<typeof fields>) {
  const ticked = papers.filter(({decision}) => input.papers.includes(tickOf(decision)))
  if (ticked.length < new Set(input.papers).size) throw invalid([problemAt('papers', 'decision.folder.movedOn')])
  const fieldOf = (part: string, step: DecisionStepTable) => rowField(part, keyOf(step))
  const problems = new Map<string, Problem>()
  const failed: string[] = []
  let toAmend = 0
  for (const {decision, stops} of ticked) {
    const pens = new Map<number, Pen>()
    for (const {step} of stops) {
      const {signedOn, ...signer} = input.offices.find(({key}) => key === keyOf(step)) as (typeof input.offices)[number]
      const [outcome] = outcomesOf(step.kind)
      if (signedOn) pens.set(step.place, {...signer, signedOn, outcome, words: null, returnTo: null})
    }
    try {
      if (pens.size === 0) throw invalid([problemAt(fieldOf('signedOn', (stops[0] as Stop).step), 'form.required')])
      await recordTrip(tx, deps, decision.id, {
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
  const {requests, asked} = await chosen(ctx, deps)
  const readable = requests.filter((each) => each.readable)
  if (readable.length === 0) return done(ctx, nothingChosen.location, nothingChosen.flash)
  const t = translatorFor(ctx)
  const cover = {title: 'แฟ้มเสนอ', crumbs: [], back: listPath('proposed'), papers: readable.map(({title}) => title)}
  const left = {text: t('decision.folder.left', {count: asked - readable.length, most: mostInFolder}), href: null}
  const sheets = await Promise.all(readable.map((each) => sheetsOf(ctx, deps, each)))
  const all = [{view: 'approvals/paper/cover', model: cover}, ...sheets.flatMap((each) => each.sheets)] as const
  await showTogether(ctx, deps, all, [
    ...sheets.flatMap((each) => each.outdated),
    ...(asked > readable.length ? [left] : []),
  ])
}
