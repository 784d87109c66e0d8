// Routes for publishing a single openness item, withdrawing it, and recording its score.
import type {Deps, Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {filesFor} from '#services/files'
import {type Ctx, field, type Routes, show} from '#web'
import {optionalText, problemAt} from '#web/fields'
import {evidenceOf} from '../duty.store.ts'
import {evidenceSubject} from '../duty.ts'
import {webUrl} from '../evidence/evidence.routes.ts'
import {
  checkRemoval,
  daysAhead,
  demandsOf,
  dutyForms,
  metField,
  reasonFields,
  removalFields,
  ticksOf,
} from '../forms.ts'
import {doubted, doubtOf} from '../list/doubt.ts'
import {type OpenedItem, openedItem} from '../year/opened.ts'
import {
  correctPublicationDate,
  fileEvidenceOf,
  isPictured,
  produce,
  publishFiles,
  publishLink,
  publishPages,
  recordScore,
  requireLink,
  seenField,
  withdrawEdition,
} from './disclosure.actions.ts'
import {editionOf, scoresOf} from './disclosure.store.ts'
import {disclosurePath, pagesOf, readPublishedParts} from './disclosure.ts'
import {measuresOfYear} from './measure/measure.ts'
import {describeMissingPart, partsModel} from './parts.page.ts'

/** Returns the common options of an item's disclosure forms: path, loader, heading and success message. */
const ofDisclosure = (deps: Deps, name: string, below = '') => ({
  path: disclosurePath(':id', name + below),
  load: (ctx: Ctx) => openedItem(ctx, deps, 'edit', 'openness'),
  page: ({item}: OpenedItem, t: Translate) => ({
    title: t(`openness.way.${name}`),
    lead: t(`openness.lead.${name}`, {item: `${item.code} ${item.title}`}),
    verb: t(`openness.verb.${name}`),
  }),
  flash: `openness.said.${name}`,
})

/** Builds the requirement checkboxes that every publishing form includes. */
const selfCheck = ({item}: OpenedItem) => ({met: metField(demandsOf(item))})
const selfCheckWidget = ({item}: OpenedItem) => ({met: demandsOf(item).length > 0 ? {help: 'openness.help.met'} : null})

/** Builds the preview of what would be published today, with a warning about live pages that have no content. */
async function previewOf({deps, item, duty, t}: OpenedItem) {
  if (pagesOf(item).length === 0) throw notFound()
  const {parts, missing} = await produce(deps, deps.db, item, duty.fiscalYear)
  const lacking = missing.map((part) => ({
    text: describeMissingPart(deps, part, t),
    href: /^(anti-corruption|integrity-measures)/.test(part.page) ? measuresOfYear(part.fiscalYear) : null,
  }))
  if (parts.length === 0)
    for (const form of ['file', 'link'])
      lacking.push({text: t(`openness.way.${form}`), href: disclosurePath(item.id, form)})
  const text = t(parts.length > 0 ? 'openness.lacksPart' : 'openness.problem.empty')
  const lacks = lacking.length > 0 ? {tone: 'attention', title: null, text, items: lacking} : null
  return {parts: partsModel(parts), lacks, hidden: [seenField([parts])], doubt: doubtOf(duty, t)}
}

const lastLinkOf = async ({deps, item}: OpenedItem) =>
  (await evidenceOf(deps.db, 'itemId', item.id)).findLast((row) => row.url && !row.withdrawnOn)?.url

export function disclosureRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'dutyItem')
  form('pages', {
    ...ofDisclosure(deps, 'pages'),
    fields: {met: metField([]), seen: field.hidden(optionalText(20))},
    adapt: selfCheck,
    widgets: selfCheckWidget,
    values: ({item}) => ({met: ticksOf(item)}),
    version: ({item}) => item.version,
    view: 'duties/openness/publish',
    model: async (opened, {page}) => ({...(await page()), ...(await previewOf(opened))}),
    run: (tx, {item}, input, {version}) => publishPages(tx, deps, item.id, {...input, version}),
  })
  form('link', {
    ...ofDisclosure(deps, 'link'),
    fields: {
      url: field.parsedBy(field.text(2000, {help: 'openness.help.url'}), webUrl()),
      publishedOn: field.actDay({label: 'dutyItem.field.publishedOn', help: 'dutyItem.doneOnHelp', optional: true}),
      files: field.files({label: 'dutyItem.picture', accept: acceptedFiles()}),
      met: metField([]),
    },
    adapt: selfCheck,
    async widgets(opened) {
      const url = await lastLinkOf(opened)
      const optional = Boolean(url && (await isPictured(deps.db, opened.item.id, url)))
      return {
        files: {optional, help: optional ? 'openness.help.pictured' : 'openness.help.picture'},
        ...selfCheckWidget(opened),
      }
    },
    values: async (opened) => ({met: ticksOf(opened.item), url: await lastLinkOf(opened)}),
    version: ({item}) => item.version,
    model: async ({duty, t}, {page}) => doubted(await page(), duty, t),
    check: async ({url, files, publishedOn}, {item}) => [
      ...daysAhead({publishedOn}, deps),
      ...(files?.length || (url && (await isPictured(deps.db, item.id, url)))
        ? []
        : [problemAt('files', 'openness.problem.noPicture')]),
    ],
    run: (tx, {item}, {files, ...input}, {version}) =>
      publishLink(tx, deps, item.id, {...input, version, uploads: files}),
  })
  form('file', {
    ...ofDisclosure(deps, 'file'),
    fields: {
      evidenceId: field.reference({label: 'openness.attached', optional: true}),
      files: field.files({label: 'dutyItem.files', accept: acceptedFiles()}),
      met: metField([]),
    },
    adapt: selfCheck,
    async widgets(opened) {
      const options = []
      for (const {id, title} of await fileEvidenceOf(deps.db, opened.item.id)) {
        const names = (await filesFor(deps, evidenceSubject, id, opened.t)).map(({name}) => name)
        options.push({value: id, label: `${title} (${names.join(', ')})`})
      }
      const optional = options.length > 0
      return {evidenceId: optional ? {options} : null, files: {optional}, ...selfCheckWidget(opened)}
    },
    values: ({item}) => ({met: ticksOf(item)}),
    version: ({item}) => item.version,
    model: async ({duty, t}, {page}) => doubted(await page(), duty, t),
    check: ({evidenceId, files}) =>
      Boolean(evidenceId) === Boolean(files?.length)
        ? [problemAt('files', evidenceId ? 'openness.problem.eitherFile' : 'dutyItem.noFile')]
        : [],
    run: (tx, {item}, {files, ...input}, {version}) =>
      publishFiles(tx, deps, item.id, {...input, version, uploads: files}),
  })
  form('withdrawal', {
    ...ofDisclosure(deps, 'withdrawal', '/:edition'),
    load: async (ctx) => ({...(await openedItem(ctx, deps, 'edit', 'openness')), edition: String(ctx.params.edition)}),
    fields: reasonFields(),
    version: ({item}) => item.version,
    run: (tx, {item, edition}, {reason}) => withdrawEdition(tx, item.id, edition, reason),
  })
  form('date', {
    ...ofDisclosure(deps, 'date', '/:edition'),
    async load(ctx) {
      const opened = await openedItem(ctx, deps, 'edit', 'openness')
      return {...opened, row: orNotFound(await editionOf(deps.db, opened.item.id, String(ctx.params.edition)))}
    },
    requireOpen: ({row}) => requireLink(row),
    fields: {publishedOn: field.actDay(), ...reasonFields()},
    values: ({row}) => ({publishedOn: row.publishedOn}),
    version: ({row}) => row.version,
    check: ({publishedOn}) => daysAhead({publishedOn}, deps),
    run: (tx, {item, row}, input, {version}) => correctPublicationDate(tx, item.id, row.id, {...input, version}),
  })
  form('score', {
    ...ofDisclosure(deps, 'score'),
    async load(ctx) {
      const opened = await openedItem(ctx, deps, 'edit', 'openness')
      return {...opened, row: (await scoresOf(deps.db, 'itemId', opened.item.id))[0]}
    },
    fields: {
      score: field.integer(0, 100, {help: 'openness.help.score'}),
      remark: field.textarea(4000, {optional: true}),
      explanation: field.textarea(4000, {optional: true}),
      finalScore: field.integer(0, 100, {optional: true}),
      ...removalFields,
    },
    widgets: ({row}) => (row ? {} : {remove: null, reason: null}),
    check: checkRemoval,
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {item}, {remove, reason, ...input}, {version}) =>
      recordScore(tx, item.id, version, remove && reason ? {reason} : input),
  })
  router.get(disclosurePath(':id', 'editions/:edition'), async (ctx) => {
    const {item, above, t} = await openedItem(ctx, deps, 'read', 'openness')
    const row = orNotFound(await editionOf(deps.db, item.id, String(ctx.params.edition)))
    const filed = (await fileEvidenceOf(deps.db, item.id)).find(({id}) => id === row.evidenceId)
    const edition = t('openness.edition', {edition: row.edition, day: row.publishedOn})
    show(ctx, deps, 'duties/openness/edition', {
      title: `${item.code} ${row.title ?? item.title}`,
      crumbs: [...above, {label: edition, href: null}],
      lead: `${edition} · ${t(`openness.state.${row.state}`)}`,
      url: row.url,
      files: filed ? await filesFor(deps, evidenceSubject, filed.id, t) : [],
      parts: partsModel(readPublishedParts(row.content)),
    })
  })
}
