import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {approvalFields, proposedOnField, requestDocumentName} from '#services/approvals'
import {draftCallout, showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {type Ctx, correctionReason, field, formGroup, type Routes, type ShownForm} from '#web'
import {choice, problemAt} from '#web/fields'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {doubtOf} from '../list/doubt.ts'
import {openedYear} from '../year/opened.ts'
import {
  amend,
  correctDays,
  handOutCategories,
  recordAssessor,
  recordScore,
  recordSubmission,
  reportScore,
  review,
  type Step,
  writeProfile,
} from './assessment.actions.ts'
import {
  askAboutTotals,
  assessorFields,
  ownerRows,
  profileFields,
  scoreRows,
  toTypedTotals,
  totalsFields,
  totalsValues,
  validateTotals,
} from './pmqa.fields.ts'
import {indicatorsFor, notice} from './pmqa.page.ts'
import {pmqaDocument} from './pmqa.paper.ts'
import {staffOf, standingNow} from './pmqa.store.ts'
import {hasReached, pmqaMatter, pmqaYearPath, profileParts} from './pmqa.ts'
import {formatScore} from './score.ts'
import type {Totals} from './score-basis.ts'
import {documentNotes, evidenceWarnings, warningsOf} from './warnings.ts'

async function opened(ctx: Ctx, deps: Deps, action: 'read' | 'edit') {
  const reading = await openedYear(ctx, deps, action, 'pmqa')
  return {...reading, ...(await standingNow(deps.db, reading.duty))}
}
type Opened = Awaited<ReturnType<typeof opened>>

/** Adds these notes and the year's warnings above a form, unless the form is already showing an error. */
async function withNotes(year: Opened, shown: ShownForm, notes: string[] = []) {
  const page = await shown.page()
  return {...page, refused: page.refused ?? notice([...notes, ...warningsOf(year, year.t)])}
}

/**
 * Returns the common form options for a step of the assessment.
 * @param lead supplies the values for the form's introductory text
 */
const step = (name: Step, lead?: (year: Opened) => Promise<Values> | Values) => ({
  path: pmqaYearPath(':id', name),
  version: ({assessment}: Opened) => assessment?.version ?? 0,
  async page(year: Opened, t: Translate) {
    const title = t(`pmqa.way.${name}`)
    return {title, verb: title, lead: t(`pmqa.lead.${name}`, await lead?.(year))}
  },
  model: (year: Opened, shown: ShownForm) => withNotes(year, shown),
})

const scoreOrMissing = (totals: Totals | null, t: Translate) =>
  totals ? formatScore(totals.overall) : t('pmqa.notRecorded')

type Values = Record<string, string | number>

/** Returns the owner of a category if one person owns all its items, and otherwise null. */
function ownerOf({asked: criteria}: Opened, number: number) {
  const owners = new Set(criteria.flatMap(({item, category}) => (category === number ? [item.ownerId] : [])))
  return owners.size === 1 ? [...owners][0] : null
}

function reviewNotes(year: Opened): string[] {
  const {duty, asked: criteria, incomplete, t} = year
  const codes = (those: Opened['asked']) => those.map(({item}) => item.code).join(', ')
  const doubt = doubtOf(duty, t)
  const lacks = {
    incomplete: incomplete.join(', '),
    unfinished: codes(criteria.filter(({item, complete}) => complete && item.state === 'open')),
  }
  return [
    ...Object.entries(lacks).flatMap(([name, codes]) => (codes ? [t(`pmqa.${name}`, {codes})] : [])),
    ...evidenceWarnings(year, t),
    ...(doubt ? [doubt.text] : []),
  ]
}

export function assessmentRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'duty',
    flashOf: (name) => `pmqa.said.${name}`,
    load: (ctx) => opened(ctx, deps, 'edit'),
    above: ({above}) => above,
  })
  form('profile', {
    ...step('profile', async ({duty}) => ({
      total: (await staffOf(deps.db, duty.unitId)).reduce((all, {count}) => all + count, 0),
    })),
    fields: profileFields,
    values: ({assessment}) => Object.fromEntries(profileParts.map((name) => [name, assessment?.[name]])),
    run: (tx, {duty}, input, {version}) => writeProfile(tx, duty.id, version, input),
  })
  form('owners', {
    ...step('owners'),
    fields: {owners: ownerRows([], [])},
    adapt: async ({duty, marks}) => ({
      owners: ownerRows(marks.categories, ownerOptions(await possibleOwners(deps.db, duty.unitId, deps.clock.today()))),
    }),
    values: (year) =>
      Object.fromEntries(year.marks.categories.map((_, at) => [`category-${at + 1}`, ownerOf(year, at + 1)])),
    check: ({owners}) =>
      owners?.every(({ownerId}) => ownerId === null) ? [problemAt('category-1', 'form.choiceRequired')] : [],
    run(tx, year, {owners}) {
      const changed = owners.flatMap(({key, ownerId}) =>
        ownerId && ownerId !== ownerOf(year, Number(key)) ? [[Number(key), ownerId] as const] : [],
      )
      return handOutCategories(tx, year.duty.id, new Map(changed))
    },
  })
  const reviewStep = step('review', ({own, t}) => ({score: scoreOrMissing(own, t)}))
  form('review', {
    ...reviewStep,
    async page(year, t) {
      const {id, closedOn} = year.duty
      const links = draftCallout(t, requestDocumentName(pmqaMatter), id, pmqaYearPath(id, 'print'))
      return {
        ...(await reviewStep.page(year, t)),
        callout: closedOn || hasReached(year.stage, 'reviewed') ? null : links,
      }
    },
    fields: {proposedOn: proposedOnField, note: field.textarea(2000, {label: 'pmqa.note', optional: true})},
    model: (year, shown) => withNotes(year, shown, reviewNotes(year)),
    run: (tx, {duty}, input, {version}) => review(tx, deps, duty.id, version, input),
  })
  form('from-paper', {
    ...step('from-paper', ({own, t}) => ({score: scoreOrMissing(own, t)})),
    fields: approvalFields,
    widgets: ({duty}, t, ctx) => offerSigners(deps, 'pmqa-approved')(duty, t, ctx),
    model: (year, shown) => withNotes(year, shown, reviewNotes(year)),
    run: (tx, {duty}, paper, {version}) => review(tx, deps, duty.id, version, {note: null}, paper),
    flash: 'dutyItem.said',
  })
  form('correction', {
    ...step('correction'),
    fields: {
      firstSubmittedOn: field.actDay({optional: true}),
      submittedOn: field.actDay({optional: true}),
      assessedOn: field.actDay({optional: true}),
      reason: correctionReason,
    },
    adapt: ({assessment}) => ({
      ...(!assessment?.assessedOn && {assessedOn: null}),
      ...(!assessment?.firstSubmittedOn && {firstSubmittedOn: null}),
    }),
    values: ({assessment}) => assessment,
    follows: async (db, {duty}, t) => [
      {label: t('duty.field.overall'), value: scoreOrMissing((await standingNow(db, duty)).final, t)},
    ],
    run: (tx, {duty}, input, {version}) => correctDays(tx, duty.id, version, input),
    flash: 'dutyItem.said',
  })
  form('amendment', {
    ...step('amendment'),
    fields: {reason: field.textarea(2000)},
    run: (tx, {duty}, {reason}, {version}) => amend(tx, duty.id, version, reason),
  })
  form('submission', {
    ...step('submission'),
    fields: {submittedOn: field.actDay()},
    values: ({assessment}) => ({submittedOn: assessment?.submittedOn ?? deps.clock.today()}),
    run: (tx, {duty}, {submittedOn}, {version}) => recordSubmission(tx, duty.id, version, submittedOn),
  })
  form('score', {
    ...step('score'),
    fields: totalsFields(),
    adapt: totalsFields,
    values: ({assessment}) => totalsValues(assessment?.ownTotals),
    check: validateTotals,
    questions: (_, input) => askAboutTotals(input),
    run: (tx, {duty}, input, {version}) => recordScore(tx, duty.id, version, toTypedTotals(input)),
  })
  form('assessor', {
    ...step('assessor'),
    fields: assessorFields,
    adapt: (year) => ({...totalsFields(year), scores: scoreRows(year)}),
    check: validateTotals,
    questions: (_, input) => askAboutTotals(input),
    values({assessment, marks}) {
      const stored = new Map(Object.entries<number>(readJson(assessment?.assessorScores ?? '{}')))
      const scores = marks.items.map(({code}, at) => {
        const score = stored.get(code)
        return [`score-${at + 1}`, score === undefined ? null : formatScore(score)]
      })
      const assessedOn = assessment?.assessedOn ?? deps.clock.today()
      return {
        assessedOn,
        assessorNote: assessment?.assessorNote,
        ...totalsValues(assessment?.assessorTotals),
        ...Object.fromEntries(scores),
      }
    },
    run(tx, {duty, marks}, {scores: rows, overall, categories, ...input}, {version}) {
      const scores = marks.items.flatMap(({code}, at) => {
        const score = rows[at]?.score ?? null
        return score === null ? [] : [[code, score] as const]
      })
      return recordAssessor(tx, duty.id, version, {
        ...input,
        totals: toTypedTotals({overall, categories}),
        scores: Object.fromEntries(scores),
      })
    },
  })
  const indicatorField = (ids: string[]) => field.custom({kind: 'radios', label: 'duty.field.indicator'}, choice(ids))
  form('indicator', {
    ...step('indicator', ({official, t}) => ({score: scoreOrMissing(official, t)})),
    async load(ctx: Ctx) {
      const year = await opened(ctx, deps, 'edit')
      return {...year, indicators: await indicatorsFor(deps, year, year.t)}
    },
    fields: {indicatorId: indicatorField([])},
    adapt: ({indicators}) => ({indicatorId: indicatorField(indicators.all.map(({id}) => id))}),
    widgets: ({indicators}, t) => ({
      indicatorId: {
        options: indicators.all.map(({id, name, aims}) => ({
          value: id,
          label: name,
          help: t('pmqa.aims', {aims: aims.join(' / ')}),
        })),
      },
    }),
    values: ({indicators}) => ({indicatorId: indicators.chosen?.id}),
    model(year, shown) {
      const {all, notYet} = year.indicators
      return withNotes(year, shown, all.length === 0 ? [year.t('pmqa.noIndicator')] : notYet ? [notYet] : [])
    },
    run: (tx, {duty}, {indicatorId}, {version}) => reportScore(tx, duty.id, version, indicatorId),
  })
  router.get(pmqaYearPath(':id', 'print'), async (ctx) => {
    const year = await opened(ctx, deps, 'read')
    const {duty, stage, t} = year
    const options = {drafting: !hasReached(stage, 'approved'), since: documentNotes(year, t)}
    await showIssued(ctx, deps, pmqaDocument, duty.id, options)
  })
}
