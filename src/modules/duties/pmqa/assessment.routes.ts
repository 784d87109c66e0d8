import {z} from 'zod'
import type {Deps, Tx} from '#core'
import {invalidField} from '#lib'
import {optionalDecimal} from '#modules/performance'
import {showIssued} from '#services/documents'
import {formatDay} from '#thai'
import {
  type Ctx,
  changing,
  type FieldDefinition,
  type FormRoute,
  type FormValues,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, optionalChoice, optionalText, readForm, requiredText, thaiDate} from '#web/fields'
import {dutyPath} from '../duty.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {doubtNotes, doubtOf} from '../list/doubt.ts'
import {openedYear} from '../year/opened.ts'
import {
  amend,
  handOutCategories,
  recordAssessor,
  recordSubmission,
  reportScore,
  review,
  type Step,
  writeProfile,
} from './assessment.actions.ts'
import {indicatorsFor, notice, warningsOf} from './pmqa.page.ts'
import {pmqaDocument} from './pmqa.paper.ts'
import {staffOf, standingNow} from './pmqa.store.ts'
import {hasReached, type Profile, profileParts, yearWay} from './pmqa.ts'
import {formatScore, highestScore} from './score.ts'

async function opened(ctx: Ctx, deps: Deps, action: 'read' | 'edit') {
  const reading = await openedYear(ctx, deps, action, 'pmqa')
  return {...reading, ...(await standingNow(deps.db, reading.duty))}
}
type Opened = Awaited<ReturnType<typeof opened>>

/** `told` stands above the form; `act` is given what was sent, and the version that its sender saw. */
type StepForm = {
  fields: FieldDefinition[]
  values?: FormValues
  lead?: Record<string, string | number>
  told?: string[]
  act(tx: Tx, body: Ctx['state']['body'], version: number): Promise<unknown>
}

const typedDay = (day: string) => formatDay(day, 'th', 'numeric')
const longest = 4000

const forms: Record<Step, (opened: Opened) => StepForm | Promise<StepForm>> = {
  async profile({deps, duty, assessment}) {
    const staff = await staffOf(deps.db, duty.unitId)
    const optional = (name: string) => name !== 'mission'
    const shape = profileParts.map((name) => [name, (optional(name) ? optionalText : requiredText)(longest)])
    return {
      fields: profileParts.map((name) => ({
        name,
        kind: 'textarea',
        label: `duty.field.${name}`,
        max: longest,
        optional: optional(name),
      })),
      values: Object.fromEntries(profileParts.map((name) => [name, assessment?.[name]])),
      lead: {total: staff.reduce((all, {count}) => all + count, 0)},
      act: (tx, body, version) =>
        writeProfile(tx, duty.id, version, readForm(z.object(Object.fromEntries(shape)), body) as Profile),
    }
  },

  async owners({deps, duty, marks, asked}) {
    const options = ownerOptions(await possibleOwners(deps.db, duty.unitId, deps.clock.today()))
    const all = marks.categories.map((title, at) => {
      const owners = new Set(asked.flatMap(({item, category}) => (category === at + 1 ? [item.ownerId] : [])))
      return {number: at + 1, title, name: `category-${at + 1}`, owner: owners.size === 1 ? [...owners][0] : null}
    })
    const owner = optionalChoice(options.map(({value}) => value))
    return {
      fields: all.map(({name, number, title}) => ({
        ...{name, options, values: {number, title}},
        kind: 'select',
        label: 'pmqa.categoryNamed',
        blank: 'pmqa.asItIs',
      })),
      values: Object.fromEntries(all.map(({name, owner}) => [name, owner])),
      act(tx, body) {
        const input = readForm(z.object(Object.fromEntries(all.map(({name}) => [name, owner]))), body)
        if (Object.values(input).every((id) => id === null)) throw invalidField('category-1', 'form.choiceRequired')
        const changed = all.flatMap(({name, number, owner}) => {
          const id = input[name]
          return id && id !== owner ? [[number, id] as const] : []
        })
        return handOutCategories(tx, duty.id, new Map(changed))
      },
    }
  },

  review({deps, duty, own, asked, incomplete, t}) {
    const codes = (those: Opened['asked']) => those.map(({item}) => item.code).join(', ')
    const doubt = doubtOf(duty, t)
    const lacks = {
      incomplete: incomplete.join(', '),
      unfinished: codes(asked.filter(({item, complete}) => complete && item.state === 'open')),
      unproven: codes(asked.filter(({checks}) => checks.flat().some(({claimed, by}) => claimed && !by))),
    }
    return {
      fields: [{name: 'note', kind: 'textarea', label: 'pmqa.note', max: 2000, optional: true}],
      lead: {score: formatScore(own.overall)},
      told: [
        ...Object.entries(lacks).flatMap(([name, codes]) => (codes ? [t(`pmqa.${name}`, {codes})] : [])),
        ...(doubt ? [doubt.text] : []),
      ],
      act: (tx, body, version) =>
        review(tx, deps, duty.id, version, readForm(z.object({note: optionalText(2000)}), body).note),
    }
  },

  amendment: ({duty}) => ({
    fields: [{name: 'reason', kind: 'textarea', label: 'duty.field.reason', max: 2000}],
    act: (tx, body, version) =>
      amend(tx, duty.id, version, readForm(z.object({reason: requiredText(2000)}), body).reason),
  }),

  submission: ({deps, duty, assessment}) => ({
    fields: [{name: 'submittedOn', kind: 'date', label: 'duty.field.submittedOn'}],
    values: {submittedOn: typedDay(assessment?.submittedOn ?? deps.clock.today())},
    act: (tx, body, version) =>
      recordSubmission(tx, duty.id, version, readForm(z.object({submittedOn: thaiDate()}), body).submittedOn),
  }),

  assessor({deps, duty, assessment, marks, own}) {
    const there = new Map(Object.entries<number>(JSON.parse(assessment?.assessorScores ?? '{}')))
    const all = marks.items.map(({code, title}, at) => ({code, title, name: `score-${at + 1}`, score: there.get(code)}))
    const score = optionalDecimal({places: 2, min: 0, max: highestScore(marks.levels)})
    const shape = Object.fromEntries(all.map(({name}) => [name, score]))
    const input = z.object({assessedOn: thaiDate(), assessorNote: optionalText(longest), ...shape})
    return {
      fields: [
        {name: 'assessedOn', kind: 'date', label: 'duty.field.assessedOn'},
        {name: 'assessorNote', kind: 'textarea', label: 'duty.field.assessorNote', max: longest, optional: true},
        ...all.map(({name, code, title}): FieldDefinition => {
          const values = {code, title, score: formatScore(own.items.get(code) ?? 0)}
          return {name, kind: 'number', label: 'pmqa.itemNamed', help: 'pmqa.help.score', values, optional: true}
        }),
      ],
      values: {
        assessedOn: typedDay(assessment?.assessedOn ?? deps.clock.today()),
        assessorNote: assessment?.assessorNote,
        ...Object.fromEntries(all.map(({name, score}) => [name, score === undefined ? '' : formatScore(score)])),
      },
      act(tx, body, version) {
        const {assessedOn, assessorNote, ...rest} = readForm(input, body)
        const typed = rest as Record<string, number | null>
        const scores = Object.fromEntries(
          all.flatMap(({name, code}) => (typed[name] == null ? [] : [[code, typed[name]]])),
        )
        return recordAssessor(tx, duty.id, version, {assessedOn, assessorNote, scores})
      },
    }
  },

  async indicator(year) {
    const {deps, duty, final, t} = year
    const {all, chosen, notYet} = await indicatorsFor(deps, year, t)
    const options = all.map(({id, name, aims}) => ({
      value: id,
      label: name,
      help: t('pmqa.aims', {aims: aims.join(' / ')}),
    }))
    return {
      fields: [{name: 'indicatorId', kind: 'radios', label: 'duty.field.indicator', options}],
      values: {indicatorId: chosen?.id},
      lead: {score: formatScore(final.overall)},
      told: all.length === 0 ? [t('pmqa.noIndicator')] : notYet ? [notYet] : [],
      act: (tx, body, version) =>
        reportScore(
          tx,
          duty.id,
          version,
          readForm(z.object({indicatorId: choice(all.map(({id}) => id))}), body).indicatorId,
        ),
    }
  },
}

const change = changing(async (ctx) => ({id: String(ctx.params.id)}), dutyPath, 'pmqa.said.')

const stepRoute = (deps: Deps, step: Step): FormRoute => ({
  path: yearWay(':id', step),
  async show(ctx, formState) {
    const year = await opened(ctx, deps, 'edit')
    const {duty, above, assessment, t} = year
    const {fields, values, lead, told = []} = await forms[step](year)
    const title = t(`pmqa.way.${step}`)
    const place = {title, above, verb: title, action: yearWay(duty.id, step), back: dutyPath(duty.id)}
    const version = assessment?.version ?? 0
    const page = formPage({...place, lead: t(`pmqa.lead.${step}`, lead), version}, fields, formState, t, values)
    show(
      ctx,
      deps,
      'form',
      {...page, refused: page.refused ?? notice([...told, ...warningsOf(year, t)])},
      formState.status,
    )
  },
  async submit(ctx) {
    const {act} = await forms[step](await opened(ctx, deps, 'edit'))
    const {body} = ctx.state
    return change(ctx, deps, step, (tx) => act(tx, body, Number(body.version ?? 0)))
  },
})

export function assessmentRoutes(router: Routes, deps: Deps): void {
  for (const step of Object.keys(forms) as Step[]) formRoute(router, stepRoute(deps, step))
  router.get(yearWay(':id', 'print'), async (ctx) => {
    const {duty, stage} = await opened(ctx as Ctx, deps, 'read')
    const asked = {drafting: !hasReached(stage, 'approved'), since: doubtNotes(duty, translatorFor(ctx as Ctx))}
    await showIssued(ctx as Ctx, deps, pmqaDocument, duty.id, asked)
  })
}
