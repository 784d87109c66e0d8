import {can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {filesFor} from '#services/files'
import {type Ctx, correctionForm, correctionReason, field, formGroup, type Routes, withdrawalForm} from '#web'
import {dayWithin, plannedDayWithin} from '../counter/step.ts'
import {correctionPage} from '../desk/matter-form.ts'
import {pictureProblems, pictureWidgets} from '../field/pictures.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {linkConsequences} from './consequences.ts'
import {entryCorrection, entryWithdrawal, signedDayCorrection} from './correction.actions.ts'
import {acts, allowedCorrections, isAct} from './entry.ts'
import {entryCorrectionFields} from './link.fields.ts'
import {entriesOf, originOf} from './link.store.ts'
import {entrySubject, linkEntryPath, linkPath, linkSubject} from './link.ts'
import {linkCrumbs, openLink} from './opened.ts'

async function allowedEntry(ctx: Ctx, deps: Deps, action: 'correct' | 'withdraw') {
  const {ability} = ctx.state.caller
  const link = await openLink(ctx, deps)
  const all = await entriesOf(deps.db, [link.id])
  const entry = all.find(({id}) => id === ctx.params.entry)
  if (!entry) throw notFound()
  if (!allowedCorrections(ability, link, entry, all)[action]) throw forbidden()
  const act = isAct(entry.kind) ? acts[entry.kind] : null
  return {...link, entry, all, act, isInside: can(ability, 'edit', linkSubject, link)}
}

type Loaded = Awaited<ReturnType<typeof allowedEntry>>

export function correctionRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'link', load: (ctx) => openLink(ctx, deps, 'edit'), above: linkCrumbs})(
    'signedDay',
    {
      path: `${linkPath(':id')}/signed-day`,
      ...correctionForm(deps, signedDayCorrection),
      fields: {signedOn: field.date(), reason: correctionReason},
      values: ({sentOn}) => ({signedOn: sentOn}),
      follows: (db, {id}, t) => linkConsequences(db, id, true, t),
    },
  )
  const form = formGroup<Loaded>(router, deps, {messages: 'link', keyOf: () => 'centreCorrection', above: linkCrumbs})
  const shared = (action: 'correct' | 'withdraw') => ({
    load: (ctx: Ctx) => allowedEntry(ctx, deps, action),
    page: ({entry: {kind, onDay: day}}: Loaded, t: Translate) =>
      correctionPage(action, `${action}Entry`, `${t(`link.kind.${kind}`)} ${t('centreCorrection.day', {day})}`, t),
    follows: (db: Reader, {id, isInside}: Loaded, t: Translate) => linkConsequences(db, id, isInside, t),
  })
  form('withdrawal', {
    path: `${linkEntryPath(':id', ':entry')}/withdrawal`,
    ...shared('withdraw'),
    ...withdrawalForm(deps, entryWithdrawal),
  })
  form('correction', {
    path: `${linkEntryPath(':id', ':entry')}/correction`,
    ...shared('correct'),
    ...correctionForm(deps, entryCorrection),
    fields: entryCorrectionFields,
    adapt({entry, all, act, sentOn, reportedOn}) {
      const today = deps.clock.today()
      const receivedOn = all.find(({kind}) => kind === 'receipt')?.onDay ?? sentOn
      // an agency types only the day of its receipt; its other entries are of the day on which it made them
      const paperDay = entry.onPaper ? dayWithin(receivedOn, today) : null
      return {
        onDay: entry.kind === 'receipt' ? dayWithin(sentOn, reportedOn ?? today) : paperDay,
        dueOn: entry.kind === 'more' ? plannedDayWithin(entry.onDay, null) : null,
        ...(!entry.onPaper && {letter: null}),
        ...(act?.words !== 'optional' && {words: act?.words ? field.textarea(8000) : null}),
      }
    },
    widgets: async ({entry, act}, t) => ({
      ...(act?.words && {words: {label: `link.act.${entry.kind}.words`}}),
      files: act?.by === 'answer' ? {} : null,
      ...pictureWidgets(await filesFor(deps, entrySubject, entry.id, t)),
    }),
    async check(input, link) {
      if (link.act?.by !== 'edit') return pictureProblems(deps, input)
      const petitioners = await petitionersWith(deps.db, deps.keys, await originOf(deps.db, link))
      return namingProblems({words: input.words}, petitioners.filter(isUnknown))
    },
  })
}
