import {hash} from 'node:crypto'
import {z} from 'zod'
import type {Deps} from '#core'
import {showDocument} from '#services/documents'
import {cleanLines} from '#thai'
import {
  type Ctx,
  changing,
  type FieldDefinition,
  type FormState,
  type FormValues,
  formPage,
  formRoute,
  type Routes,
  show,
} from '#web'
import {choices, flag, optionalText, readForm, requiredText, thaiDate} from '#web/fields'
import {itemPath} from '../duty.ts'
import {drawLive} from '../evidence/live.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {doubted, doubtNotes} from '../list/doubt.ts'
import {openedItem} from '../year/opened.ts'
import {askedIn, bare, pageChoice, planGap, textProblems, writeAnswer} from './answer.actions.ts'
import {gapsOf} from './pmqa.page.ts'
import {itemDocument} from './pmqa.paper.ts'
import {standingNow} from './pmqa.store.ts'
import {answerParts, itemWay, profileParts, room} from './pmqa.ts'

const longest = 8000

const answerInput = z.object({
  approach: optionalText(longest),
  deployment: optionalText(longest),
  outcome: optionalText(longest),
  ties: choices(profileParts),
  done: flag(),
  version: z.coerce.number().int().catch(0),
})

/** By its words, so that a form sent after the list has changed ticks no other check point. */
const fieldOf = (point: string): string => `point-${hash('sha256', point).slice(0, 8)}`

async function opened(ctx: Ctx, deps: Deps, action: 'read' | 'answer' | 'edit') {
  const reading = await openedItem(ctx, deps, action)
  const standing = await standingNow(deps.db, reading.duty)
  return {...reading, standing, asked: askedIn(standing, reading.item.id)}
}
type Opened = Awaited<ReturnType<typeof opened>>

const change = changing(async (ctx) => ({id: String(ctx.params.id)}), itemPath, 'pmqa.said.')

export function answerRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: itemWay(':id', 'answer'),
    show: async (ctx, formState) => showAnswer(ctx, await opened(ctx, deps, 'answer'), formState),
    async submit(ctx) {
      const {asked} = await opened(ctx, deps, 'answer')
      const {body} = ctx.state
      const texts = Object.fromEntries(answerParts.map((part) => [part, cleanLines(String(body[part] ?? ''))]))
      const input = readForm(answerInput, body, textProblems(texts, flag().safeParse(body.done).data === true))
      const claims = asked.checks
        .flat()
        .map(({point}) => ({point, field: fieldOf(point), by: String(body[fieldOf(point)] ?? '')}))
        .filter(({by}) => by !== '')
      const answer = {...input, ties: [...new Set(input.ties)], claims}
      return change(ctx, deps, 'answer', (tx, id) => writeAnswer(tx, deps, id, answer))
    },
  })
  formRoute(router, {
    path: itemWay(':id', 'gap'),
    show: async (ctx, formState) => showGap(ctx, await opened(ctx, deps, 'edit'), formState),
    async submit(ctx) {
      await opened(ctx, deps, 'edit')
      const dueOn = thaiDate().refine((day) => day >= deps.clock.today(), 'pmqa.problem.dayPast')
      const input = z.object({
        opportunity: requiredText(800),
        action: requiredText(240),
        ownerId: requiredText(26),
        dueOn,
      })
      const values = readForm(input, ctx.state.body)
      return change(ctx, deps, 'gap', (tx, id) => planGap(tx, id, values))
    },
  })
  router.get(itemWay(':id', 'print'), async (ctx) => {
    const {standing, asked, duty, t} = await opened(ctx as Ctx, deps, 'read')
    await showDocument(ctx as Ctx, deps, 'duties/pmqa/print', itemDocument(standing, asked), doubtNotes(duty, t))
  })
}

const placeOf = ({item, above, t}: Opened, name: string) => ({
  title: t(`pmqa.way.${name}`),
  above,
  lead: t(`pmqa.lead.${name}`, {name: `${item.code} ${item.title}`, lines: room.lines, letters: room.letters}),
  verb: t('dutyItem.save'),
  action: itemWay(item.id, name),
  back: itemPath(item.id),
})

/** The item's evidence, and the offered live pages that have something to tell. */
async function evidenceOptions({deps, duty: {unitId, fiscalYear}, asked, t}: Opened) {
  const others = asked.pages.filter(
    (page) => !asked.evidence.some((row) => row.page === page && row.fiscalYear === fiscalYear),
  )
  const drawn = await Promise.all(others.map((page) => drawLive(deps, deps.db, unitId, {page, fiscalYear})))
  return [
    ...asked.evidence.map(({id, title}) => ({value: id, label: t('pmqa.metBy', {evidence: title})})),
    ...others
      .filter((_, at) => drawn[at])
      .map((page) => ({value: pageChoice(page), label: t('pmqa.metByPage', {page})})),
    {value: bare, label: t('pmqa.point.bare')},
  ]
}

async function showAnswer(ctx: Ctx, reading: Opened, formState: FormState): Promise<void> {
  const {deps, standing, asked, item, t} = reading
  const options = await evidenceOptions(reading)
  const fields: FieldDefinition[] = [
    ...answerParts.map(
      (name): FieldDefinition => ({
        name,
        kind: 'textarea',
        label: `pmqa.part.${name}`,
        help: `pmqa.help.${name}`,
        rows: 7,
        max: longest,
      }),
    ),
    ...asked.checks.flatMap((level, at) =>
      level.map(
        ({point}): FieldDefinition => ({
          name: fieldOf(point),
          kind: 'select',
          label: 'pmqa.check',
          values: {level: standing.levels[at]?.name ?? '', point},
          blank: 'pmqa.point.unmet',
          options,
        }),
      ),
    ),
    {
      name: 'ties',
      kind: 'checkboxes',
      label: 'dutyItem.field.ties',
      optional: true,
      options: profileParts.map((value) => ({value, label: t(`duty.field.${value}`)})),
    },
    {name: 'done', kind: 'checkbox', label: 'pmqa.done', optional: true},
  ]
  const values: FormValues = {
    ...Object.fromEntries(answerParts.map((part) => [part, asked.answer?.[part]])),
    ...Object.fromEntries(
      asked.checks.flat().map(({point, claimed, by}) => [fieldOf(point), by?.id ?? (claimed ? bare : '')]),
    ),
    ties: JSON.parse(asked.answer?.ties ?? '[]'),
    done: item.state === 'done' ? 'yes' : '',
  }
  const place = {...placeOf(reading, 'answer'), version: asked.answer?.version ?? 0}
  show(ctx, deps, 'form', doubted(formPage(place, fields, formState, t, values), reading.duty, t), formState.status)
}

async function showGap(ctx: Ctx, reading: Opened, formState: FormState): Promise<void> {
  const {deps, item, asked, t} = reading
  const options = ownerOptions(await possibleOwners(deps.db, item.unitId, deps.clock.today()))
  const fields: FieldDefinition[] = [
    {name: 'opportunity', kind: 'textarea', label: 'pmqa.opportunity', max: 800},
    {name: 'action', kind: 'text', label: 'pmqa.action', max: 240},
    {name: 'ownerId', kind: 'select', label: 'dutyItem.field.owner', options},
    {name: 'dueOn', kind: 'date', label: 'dutyItem.field.dueOn', help: 'pmqa.help.dueOn'},
  ]
  const values = {opportunity: gapsOf(asked).join(' · '), ownerId: item.ownerId}
  show(
    ctx,
    deps,
    'form',
    doubted(formPage(placeOf(reading, 'gap'), fields, formState, t, values), reading.duty, t),
    formState.status,
  )
}
