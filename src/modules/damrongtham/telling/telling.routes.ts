import {type Action, can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {applyWording, duplicateNumberQuestions, showDocument, showIssued} from '#services/documents'
import {type Ctx, correctionForm, field, loadEntry, optionsOf, type Routes, translatorFor, withdrawalForm} from '#web'
import {dayWithin} from '../counter/step.ts'
import {
  actDayField,
  below,
  correctionPage,
  hasWrongField,
  leadAbout,
  matterForms,
  reasonField,
} from '../desk/matter-form.ts'
import {linksOf} from '../link/link.store.ts'
import {isLive} from '../link/link.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {notesOf, petitionerOf} from '../matter/matter.store.ts'
import {isWithdrawableNote, matterPath, matterSubject, noteWithdrawalPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf, revealedSince} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {revealPetitioner} from '../petitioner/petitioner.actions.ts'
import {validateActDay} from '../report/standing.store.ts'
import {closeMatter, matterWithdrawal, reopenMatter} from './closing.actions.ts'
import {drawLetter, tellingLetter} from './letter.ts'
import {note, noteHelped, noteWithdrawal, replyChannelsOf, tell, tellingCorrection} from './telling.actions.ts'
import {
  askingFields,
  closingFields,
  correctionFields,
  fieldLabels,
  replyChannelOptions,
  tellingFields,
} from './telling.fields.ts'
import {usualText} from './telling.page.ts'
import {hasRevealed, joinedTo, resultOf, tellingForLetter, tellingsOf, withCopies} from './telling.store.ts'
import {closedBy, copyPath, correctionPath, endsOf, letterPath, longest, tellable, whyOnlyWithdrawn} from './telling.ts'

/**
 * Registers the routes for the archived letter to a petitioner and for its mailing copy. Only the mailing copy shows
 * the name and address.
 */
function letterRoutes(router: Routes, deps: Deps): void {
  router.get(letterPath(':id', ':telling'), async (ctx) => {
    const {tellingId, withdrawnOn} = await letterAt(ctx, deps, 'read')
    const since = withdrawnOn ? [{text: translatorFor(ctx)('matter.kind.mistaken'), href: null}] : []
    await showIssued(ctx, deps, tellingLetter, tellingId, {since})
  })
  router.get(copyPath(':id', ':telling'), async (ctx, next) => (await showCopy(ctx, deps)) || next())
  const form = matterForms(router, deps, 'desk')
  form('telling.copy', {
    path: copyPath(':id', ':telling'),
    load: (ctx) => letterAt(ctx, deps, 'edit'),
    fields: {reason: reasonField},
    values: (_, ctx) => ({reason: translatorFor(ctx)('telling.copy.reason')}),
    version: ({version}) => version,
    page: leadAbout('telling.copy'),
    run: (tx, {id}, input) => revealPetitioner(tx, deps.keys, id, input),
    redirect: (_, {id, tellingId}) => copyPath(id, tellingId),
    flash: null,
  })
}

async function letterAt(ctx: Ctx, deps: Deps, action: Action<'Matter'>) {
  const matter = await openMatter(ctx, deps, action)
  const telling = await tellingForLetter(deps.db, String(ctx.params.telling))
  if (telling?.matterId !== matter.id || (telling.withdrawnOn && action === 'edit')) throw notFound()
  return {...matter, tellingId: telling.id, withdrawnOn: telling.withdrawnOn}
}

/**
 * Shows the addressed copy of a letter instead of the form that asks for a reason.
 * @returns false unless the user has recently revealed the petitioner
 */
async function showCopy(ctx: Ctx, deps: Deps): Promise<boolean> {
  const {db, keys, clock} = deps
  const {id, tellingId} = await letterAt(ctx, deps, 'edit')
  const isRevealed = await hasRevealed(db, id, ctx.state.caller.actor.accountId, revealedSince(clock.now()))
  const identity = isRevealed ? identityOf(keys, await petitionerOf(db, id)) : null
  const drawn = identity && (await drawLetter(deps, db, tellingId))
  if (!drawn) return false
  const {model} = await applyWording(db, tellingLetter.name, tellingId, drawn)
  await showDocument(ctx, deps, tellingLetter.view, {
    ...model,
    to: identity.name ?? model.to,
    address: identity.address,
  })
  return true
}

export function tellingRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'matter')
  const at = (name: string) => ({
    path: below(':id', name),
    version: ({version}: MatterTable) => version,
    page: leadAbout(name),
  })
  const tellableNow = async (matter: MatterTable) =>
    tellable(matter, (await resultOf(deps.db, matter.id)) !== undefined)
  const loadFor = (action: (matter: MatterTable) => Action<'Matter'>) => async (ctx: Ctx) => {
    const matter = await openMatter(ctx, deps, 'edit')
    if (!can(ctx.state.caller.ability, action(matter), matterSubject, matter)) throw forbidden()
    return matter
  }
  const closable = loadFor(closedBy)
  const settleable = loadFor(() => 'settle')

  form('telling', {
    ...at('telling'),
    elsewhere: async (matter) => ((await tellableNow(matter)).length > 0 ? null : matterPath(matter.id)),
    fields: tellingFields,
    async widgets(matter, t) {
      const whats = await tellableNow(matter)
      if (whats.length === 0) return {...textOnly, what: null, alone: null, way: null, onDay: null, letter: null}
      const channels = await replyChannelsOf(deps, deps.db, matter)
      const hasJoined = (await joinedTo(deps.db, matter.id)).length > 0
      const fixed = matter.state === 'answered' && {help: await usualText(deps, matter)}
      return {
        what: {options: optionsOf(whats, 'matter.told', t).map((option) => ({...option, ...fixed}))},
        words: fixed ? null : {optional: false},
        alone: hasJoined && whats.includes('progress') ? {} : null,
        way: {options: replyChannelOptions(matter, channels, t)},
        letter: channels.includes('letter') ? {} : null,
      }
    },
    async values(matter) {
      const what = (await tellableNow(matter)).at(matter.state === 'ours' ? 0 : -1)
      return what && {what, words: await usualText(deps, matter), way: matter.replyWay, onDay: deps.clock.today()}
    },
    questions: (_, {letter, onDay}) => duplicateNumberQuestions(deps.db, letter, onDay),
    run: (tx, {id}, input, {version}) => tell(tx, deps, id, {...input, version}),
  })
  form('asking', {...at('asking'), fields: askingFields, run: (tx, {id}, input) => noteHelped(tx, deps, id, input)})
  form('closing', {
    ...at('closing'),
    load: closable,
    elsewhere: (matter) => (endsOf(matter).length > 0 ? null : matterPath(matter.id)),
    fields: closingFields,
    widgets(matter, t) {
      const options = optionsOf(endsOf(matter), 'matter.outcome', t)
      if (options.length === 0) return {...textOnly, outcome: null, elsewhere: null, closedOn: null}
      if (options.length > 1) return {outcome: {options}}
      return {outcome: {options, help: `closing.problem.${whyOnlyWithdrawn(matter)}`}, elsewhere: null}
    },
    run: (tx, {id}, input, {version}) => closeMatter(tx, deps, id, {...input, version}),
  })
  form('reopening', {
    ...at('reopening'),
    load: settleable,
    elsewhere: ({id, state}) => (state === 'closed' ? null : matterPath(id)),
    fields: {
      words: field.textarea(longest, fieldLabels('reopening')),
      reopenedOn: actDayField('matter.field.reopenedOn'),
    },
    check: (input, matter) =>
      hasWrongField(input)
        ? validateActDay({db: deps.db, today: deps.clock.today()}, matter, 'reopenedOn', input.reopenedOn)
        : [],
    run: (tx, {id}, input, {version}) => reopenMatter(tx, deps, id, {...input, version}),
  })
  form('noting', {
    ...at('noting'),
    fields: {
      words: field.textarea(longest, fieldLabels('noting')),
      files: field.files({label: 'door.files', accept: acceptedFiles()}),
    },
    run: (tx, {id}, {words, files}) => note(tx, deps, id, words, files),
  })

  const editable = (ctx: Ctx) => openMatter(ctx, deps, 'edit')
  const loadNote = loadEntry(deps, editable, notesOf, 'note')
  const loadTelling = loadEntry(deps, editable, (db, id) => tellingsOf(db, [id]), 'telling')
  form('mistake', {
    path: below(':id', 'mistake'),
    load: (ctx) => openMatter(ctx, deps, 'settle'),
    ...withdrawalForm(deps, matterWithdrawal),
    page: (matter, t) => ({...leadAbout('mistake')(matter, t), grave: true}),
    follows: async (db, {id}, t) => [
      {label: t('centreCorrection.openLetters'), value: String((await linksOf(db, id)).filter(isLive).length)},
    ],
  })
  form('centreCorrection', {
    path: noteWithdrawalPath(':id', ':note'),
    async load(ctx: Ctx) {
      const matter = await loadNote(ctx)
      const tellings = await tellingsOf(deps.db, [matter.id])
      return {...matter, telling: tellings.find(({noteId}) => noteId === matter.entry.id)}
    },
    ...withdrawalForm(deps, noteWithdrawal),
    elsewhere: ({id, entry}) => (isWithdrawableNote(entry.kind) ? null : matterPath(id)),
    page: ({entry, telling}, t) =>
      correctionPage('withdraw', telling ? 'telling' : 'note', entry.words.slice(0, 200), t),
    follows: async (db, {id, telling}, t) => [
      ...(await matterConsequences(deps, db, id, t)),
      {label: t('centreCorrection.readers'), value: telling ? String((await withCopies(db, telling.id)).length) : null},
    ],
  })
  form('centreCorrection', {
    path: correctionPath(':id', ':telling'),
    load: loadTelling,
    ...correctionForm(deps, tellingCorrection),
    fields: correctionFields,
    adapt: ({receivedOn, entry: {way, what}}) => ({
      // The date of a notification on the public page is set automatically, so it cannot be corrected.
      onDay:
        way === 'page' ? null : {...dayWithin(receivedOn, deps.clock.today()), widget: correctionFields.onDay.widget},
      ...(way !== 'letter' && {letter: null}),
      ...(what !== 'result' && {helped: null}),
    }),
    page: ({entry}, t) => correctionPage('correct', 'tellingDay', t(`matter.told.${entry.what}`), t),
    follows: (db, {id}, t) => matterConsequences(deps, db, id, t),
  })
  letterRoutes(router, deps)
}

/**
 * Widget settings that keep the text field on the form, so that the user's input is shown again even if someone else
 * has completed the step meanwhile.
 */
const textOnly = {words: {max: longest, optional: false}}
