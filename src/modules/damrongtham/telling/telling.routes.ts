import {type Action, can, type Deps, type Translate, type Tx} from '#core'
import {forbidden} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, type FieldDefinition, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {below} from '../desk/matter-form.ts'
import {matterSubject} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {closeMatter, reopenMatter} from './closing.actions.ts'
import {letterRoutes} from './letter.routes.ts'
import {note, noteHelped, tell, waysTo} from './telling.actions.ts'
import {elsewhereField, placeAt, textField, wayOptions, worded} from './telling.form.ts'
import {usualText} from './telling.page.ts'
import {joinedTo, resultOf} from './telling.store.ts'
import {
  closedBy,
  closingInput,
  endsOf,
  helpedAnswers,
  helpedInput,
  noteInput,
  reopeningInput,
  tellable,
  tellingInput,
  whyOnlyWithdrawn,
} from './telling.ts'

type TellingQuery = {fields: FieldDefinition[]; values?: Record<string, string>}

/** A form below a matter. `area`: its messages, and the last word of its address. */
type Form = {
  area: string
  by?(matter: MatterTable): Action<'Matter'>
  /** Null: there is nothing to do now. */
  asks(matter: MatterTable, t: Translate): Promise<TellingQuery | null> | TellingQuery | null
  act(tx: Tx, id: string, state: Ctx['state']): Promise<unknown>
}

function matterForm(router: Routes, deps: Deps, {area, by, asks, act}: Form): void {
  formRoute(router, {
    path: below(':id', area),
    async show(ctx, formState) {
      const matter = await openMatter(ctx, deps, 'edit')
      const t = translatorFor(ctx)
      if (by && !can(ctx.state.caller.ability, by(matter), matterSubject, matter)) throw forbidden()
      const place = placeAt(matter, area, below(matter.id, area), t)
      const params = await asks(matter, t)
      if (!params && !formState.values) return ctx.redirect(place.back)
      // what he typed comes back even when somebody else has done it meanwhile
      const {fields, values} = params ?? {fields: [textField(area)]}
      show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
    },
    submit: (ctx) => changeMatter(ctx, deps, `${area}.said`, (tx, id) => act(tx, id, ctx.state)),
  })
}

export function tellingRoutes(router: Routes, deps: Deps): void {
  const forms: Form[] = [
    {
      area: 'telling',
      asks: (matter, t) => tellingFields(deps, matter, t),
      act: (tx, id, {body}) => tell(tx, deps, id, readForm(tellingInput, body)),
    },
    {
      area: 'asking',
      asks: (_, t) => {
        const options = worded('matter.helped', [...helpedAnswers, 'unreached'], t)
        const helped: FieldDefinition = {name: 'helped', kind: 'radios', label: 'matter.field.helped', options}
        return {fields: [helped, textField('asking', {optional: true})]}
      },
      act: (tx, id, {body}) => noteHelped(tx, deps, id, readForm(helpedInput, body)),
    },
    {
      area: 'closing',
      by: closedBy,
      asks: closingFields,
      act: (tx, id, {body}) => closeMatter(tx, deps, id, readForm(closingInput, body)),
    },
    {
      area: 'reopening',
      by: () => 'settle',
      asks: ({state}) => (state === 'closed' ? {fields: [textField('reopening')]} : null),
      act: (tx, id, {body}) => reopenMatter(tx, deps, id, readForm(reopeningInput, body)),
    },
    {
      area: 'noting',
      asks: () => {
        const files = {multiple: true, optional: true, accept: acceptedFiles()}
        return {fields: [textField('noting'), {name: 'files', kind: 'file', label: 'door.files', ...files}]}
      },
      act: (tx, id, {body, uploads}) => note(tx, deps, id, readForm(noteInput, body).words, uploadsOf(uploads)),
    },
  ]
  for (const form of forms) matterForm(router, deps, form)
  letterRoutes(router, deps)
}

async function tellingFields(deps: Deps, matter: MatterTable, t: Translate): Promise<TellingQuery | null> {
  const whats = tellable(matter, (await resultOf(deps.db, matter.id)) !== undefined)
  if (whats.length === 0) return null
  const ways = await waysTo(deps, deps.db, matter)
  const hasJoined = (await joinedTo(deps.db, matter.id)).length > 0
  const alone = {
    name: 'alone',
    kind: 'checkbox',
    label: 'telling.alone',
    help: 'telling.aloneHelp',
    optional: true,
  } as const
  const isFixed = matter.state === 'answered'
  const text = await usualText(deps, matter)
  const what = matter.state === 'ours' ? whats[0] : whats.at(-1)
  const told = worded('matter.told', whats, t).map((option) => (isFixed ? {...option, help: text} : option))
  const letter = {name: 'letter', kind: 'text', label: 'matter.field.toldLetter', help: 'telling.letterHelp'} as const
  return {
    fields: [
      {name: 'what', kind: 'radios', label: 'matter.field.told', options: told},
      ...(isFixed ? [] : [textField('telling', {max: 10_000})]),
      ...(hasJoined && whats.includes('progress') ? [alone] : []),
      {name: 'way', kind: 'radios', label: 'matter.field.replyWay', options: wayOptions(matter, ways, t)},
      {name: 'onDay', kind: 'date', label: 'telling.onDay'},
      ...(ways.includes('letter') ? [{...letter, max: 120, optional: true}] : []),
    ],
    values: {
      what: what ?? '',
      words: text,
      way: matter.replyWay,
      onDay: formatDay(deps.clock.today(), 'th', 'numeric'),
    },
  }
}

function closingFields(matter: MatterTable, t: Translate): TellingQuery | null {
  const ends = endsOf(matter)
  if (ends.length === 0) return null
  const isSent = ends.length === 1
  const options = worded('matter.outcome', ends, t)
  return {
    fields: [
      {
        name: 'outcome',
        kind: 'radios',
        label: 'matter.field.outcome',
        options,
        ...(isSent && {help: `closing.problem.${whyOnlyWithdrawn(matter)}`}),
      },
      textField('closing', {optional: true}),
      ...(isSent ? [] : [elsewhereField]),
    ],
  }
}
