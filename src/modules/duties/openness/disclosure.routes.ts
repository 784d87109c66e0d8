// Routes for publishing a single openness item, withdrawing it, and recording its score.
import type {Deps, Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {buildAcceptAttribute, publishableKinds} from '#lib/file-kinds'
import {listFileViews, type PublicCopies, preparePublicCopies} from '#services/files'
import {type Ctx, field, type Routes, show, type Upload} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {listDutyEvidence} from '../duty.store.ts'
import {dutyEvidenceSubject} from '../duty.ts'
import {webUrlSchema} from '../evidence/evidence.routes.ts'
import {
  buildRequirementCheckboxes,
  createDutyFormGroup,
  dutyReasonFields,
  entryRemovalFields,
  listMetRequirementIndexes,
  parseItemRequirements,
  validateDatesNotInFuture,
  validateRemovalReason,
} from '../forms.ts'
import {buildChecklistWarning, withChecklistWarning} from '../list/warning.ts'
import {type DutyItemContext, requireDutyItem} from '../year/load.ts'
import {
  assertDisclosureIsExternalUrl,
  correctPublicationDate,
  generateDisclosureContent,
  hasLinkScreenshot,
  listPublishableEvidence,
  previewHashField,
  publishGeneratedDisclosurePages,
  publishItemFiles,
  publishItemLink,
  recordDisclosureScore,
  withdrawDisclosure,
} from './disclosure.actions.ts'
import {findDisclosure, listDisclosureScores} from './disclosure.store.ts'
import {disclosurePath, listItemLivePages, parseDisclosureSnapshot} from './disclosure.ts'
import {yearMeasuresPath} from './measure/measure.ts'
import {buildDisclosurePartsModel, describeEmptyDisclosurePage} from './parts.page.ts'
import {prepareEvidenceCopies} from './published-files.ts'

/** Returns the common options of an item's disclosure forms: path, loader, heading and success message. */
const disclosureFormOptions = (deps: Deps, name: string, below = '') => ({
  path: disclosurePath(':id', name + below),
  load: (ctx: Ctx) => requireDutyItem(ctx, deps, 'edit', 'openness'),
  page: ({item}: DutyItemContext, t: Translate) => ({
    title: t(`openness.way.${name}`),
    lead: t(`openness.lead.${name}`, {item: `${item.code} ${item.title}`}),
    verb: t(`openness.verb.${name}`),
  }),
  flash: `openness.said.${name}`,
})

/** Builds the requirement checkboxes that every publishing form includes. */
const selfCheckFields = ({item}: DutyItemContext) => ({met: buildRequirementCheckboxes(parseItemRequirements(item))})
const selfCheckWidget = ({item}: DutyItemContext) => ({
  met: parseItemRequirements(item).length > 0 ? {help: 'openness.help.met'} : null,
})

/** Builds the preview of what would be published today, with a warning about live pages that have no content. */
async function buildPreview({deps, item, duty, t}: DutyItemContext) {
  if (listItemLivePages(item).length === 0) throw notFound()
  const {parts, missing} = await generateDisclosureContent(deps, deps.db, item, duty.fiscalYear)
  const lacking = missing.map((part) => ({
    text: describeEmptyDisclosurePage(deps, part, t),
    href: /^(anti-corruption|integrity-measures)/.test(part.page) ? yearMeasuresPath(part.fiscalYear) : null,
  }))
  if (parts.length === 0)
    for (const form of ['file', 'link'])
      lacking.push({text: t(`openness.way.${form}`), href: disclosurePath(item.id, form)})
  const text = t(parts.length > 0 ? 'openness.lacksPart' : 'openness.problem.empty')
  const lacks = lacking.length > 0 ? {tone: 'attention', title: null, text, items: lacking} : null
  return {
    parts: buildDisclosurePartsModel(parts),
    lacks,
    hidden: [previewHashField([parts])],
    doubt: buildChecklistWarning(duty, t),
  }
}

const findLatestLinkUrl = async ({deps, item}: DutyItemContext) =>
  (await listDutyEvidence(deps.db, 'itemId', item.id)).findLast((row) => row.url && !row.withdrawnOn)?.url

const preparedCopies = new WeakMap<DutyItemContext, Promise<PublicCopies>>()

/** Prepares the public copies of the chosen files once for each request, when its form is checked. */
const prepareChosenFiles = (opened: DutyItemContext, chosen: {evidenceId: string | null; files: readonly Upload[]}) =>
  preparedCopies.getOrInsertComputed(opened, async ({deps, item}) => {
    const evidence = (await listPublishableEvidence(deps.db, item.id)).find(({id}) => id === chosen.evidenceId)
    return evidence ? prepareEvidenceCopies(deps, evidence.id) : preparePublicCopies(chosen.files)
  })

export function disclosureRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'dutyItem')
  form('pages', {
    ...disclosureFormOptions(deps, 'pages'),
    fields: {met: buildRequirementCheckboxes([]), seen: field.hidden(optionalText(20))},
    adapt: selfCheckFields,
    widgets: selfCheckWidget,
    values: ({item}) => ({met: listMetRequirementIndexes(item)}),
    version: ({item}) => item.version,
    view: 'duties/openness/publish',
    model: async (opened, {page}) => ({...(await page()), ...(await buildPreview(opened))}),
    run: (tx, {item}, input, {version}) => publishGeneratedDisclosurePages(tx, deps, item.id, {...input, version}),
  })
  form('link', {
    ...disclosureFormOptions(deps, 'link'),
    fields: {
      url: field.withSchema(field.text(2000, {help: 'openness.help.url'}), webUrlSchema()),
      publishedOn: field.actDay({label: 'dutyItem.field.publishedOn', help: 'dutyItem.doneOnHelp', optional: true}),
      files: field.files({label: 'dutyItem.picture', accept: buildAcceptAttribute()}),
      met: buildRequirementCheckboxes([]),
    },
    adapt: selfCheckFields,
    async widgets(opened) {
      const url = await findLatestLinkUrl(opened)
      const optional = Boolean(url && (await hasLinkScreenshot(deps.db, opened.item.id, url)))
      return {
        files: {optional, help: optional ? 'openness.help.pictured' : 'openness.help.picture'},
        ...selfCheckWidget(opened),
      }
    },
    values: async (opened) => ({met: listMetRequirementIndexes(opened.item), url: await findLatestLinkUrl(opened)}),
    version: ({item}) => item.version,
    model: async ({duty, t}, {page}) => withChecklistWarning(await page(), duty, t),
    check: async ({url, files, publishedOn}, {item}) => [
      ...validateDatesNotInFuture({publishedOn}, deps),
      ...(files?.length || (url && (await hasLinkScreenshot(deps.db, item.id, url)))
        ? []
        : [buildFieldError('files', 'openness.problem.noPicture')]),
    ],
    run: (tx, {item}, {files, ...input}, {version}) =>
      publishItemLink(tx, deps, item.id, {...input, version, uploads: files}),
  })
  form('file', {
    ...disclosureFormOptions(deps, 'file'),
    fields: {
      evidenceId: field.reference({label: 'openness.attached', optional: true}),
      files: field.files({label: 'dutyItem.files', accept: buildAcceptAttribute(publishableKinds)}),
      met: buildRequirementCheckboxes([]),
    },
    adapt: selfCheckFields,
    async widgets(opened) {
      const options = []
      for (const {id, title} of await listPublishableEvidence(deps.db, opened.item.id)) {
        const names = (await listFileViews(deps, dutyEvidenceSubject, id, opened.t)).map(({name}) => name)
        options.push({value: id, label: `${title} (${names.join(', ')})`})
      }
      const optional = options.length > 0
      return {evidenceId: optional ? {options} : null, files: {optional}, ...selfCheckWidget(opened)}
    },
    values: ({item}) => ({met: listMetRequirementIndexes(item)}),
    version: ({item}) => item.version,
    model: async ({duty, t}, {page}) => withChecklistWarning(await page(), duty, t),
    async check({evidenceId = null, files = []}, opened) {
      if (Boolean(evidenceId) === files.length > 0)
        return [buildFieldError('files', evidenceId ? 'openness.problem.eitherFile' : 'dutyItem.noFile')]
      const {problems} = await prepareChosenFiles(opened, {evidenceId, files})
      return problems.map((message) => ({field: evidenceId ? 'evidenceId' : 'files', message}))
    },
    questions: async (opened, input) => (await prepareChosenFiles(opened, input)).questions,
    alwaysAsks: true,
    async run(tx, opened, {files, ...input}, {version}) {
      const copies = await prepareChosenFiles(opened, {...input, files})
      await publishItemFiles(tx, deps, opened.item.id, {...input, version, uploads: files, copies})
    },
  })
  form('withdrawal', {
    ...disclosureFormOptions(deps, 'withdrawal', '/:edition'),
    load: async (ctx) => ({
      ...(await requireDutyItem(ctx, deps, 'edit', 'openness')),
      edition: String(ctx.params.edition),
    }),
    fields: dutyReasonFields(),
    version: ({item}) => item.version,
    run: (tx, {item, edition}, {reason}) => withdrawDisclosure(tx, item.id, edition, reason),
  })
  form('date', {
    ...disclosureFormOptions(deps, 'date', '/:edition'),
    async load(ctx) {
      const opened = await requireDutyItem(ctx, deps, 'edit', 'openness')
      return {...opened, row: orNotFound(await findDisclosure(deps.db, opened.item.id, String(ctx.params.edition)))}
    },
    requireOpen: ({row}) => assertDisclosureIsExternalUrl(row),
    fields: {publishedOn: field.actDay(), ...dutyReasonFields()},
    values: ({row}) => ({publishedOn: row.publishedOn}),
    version: ({row}) => row.version,
    check: ({publishedOn}) => validateDatesNotInFuture({publishedOn}, deps),
    run: (tx, {item, row}, input, {version}) => correctPublicationDate(tx, item.id, row.id, {...input, version}),
  })
  form('score', {
    ...disclosureFormOptions(deps, 'score'),
    async load(ctx) {
      const opened = await requireDutyItem(ctx, deps, 'edit', 'openness')
      return {...opened, row: (await listDisclosureScores(deps.db, 'itemId', opened.item.id))[0]}
    },
    fields: {
      score: field.integer(0, 100, {help: 'openness.help.score'}),
      remark: field.textarea(4000, {optional: true}),
      explanation: field.textarea(4000, {optional: true}),
      finalScore: field.integer(0, 100, {optional: true}),
      ...entryRemovalFields,
    },
    widgets: ({row}) => (row ? {} : {remove: null, reason: null}),
    check: validateRemovalReason,
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {item}, {remove, reason, ...input}, {version}) =>
      recordDisclosureScore(tx, item.id, version, remove && reason ? {reason} : input),
  })
  router.get(disclosurePath(':id', 'editions/:edition'), async (ctx) => {
    const {item, above, t} = await requireDutyItem(ctx, deps, 'read', 'openness')
    const row = orNotFound(await findDisclosure(deps.db, item.id, String(ctx.params.edition)))
    const filed = (await listPublishableEvidence(deps.db, item.id)).find(({id}) => id === row.evidenceId)
    const edition = t('openness.edition', {edition: row.edition, day: row.publishedOn})
    show(ctx, deps, 'duties/openness/edition', {
      title: `${item.code} ${row.title ?? item.title}`,
      crumbs: [...above, {label: edition, href: null}],
      lead: `${edition} · ${t(`openness.state.${row.state}`)}`,
      url: row.url,
      files: filed ? await listFileViews(deps, dutyEvidenceSubject, filed.id, t) : [],
      parts: buildDisclosurePartsModel(parseDisclosureSnapshot(row.content)),
    })
  })
}
