import {type Action, can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {showDocument, showIssuedDocument} from '#services/documents'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionForm,
  createChildEntryLoader,
  field,
  type Routes,
  translatorFor,
  withdrawalForm,
} from '#web'
import {boundedActionDateField} from '../counter/step.ts'
import {
  buildCorrectionFormLabels,
  createMatterFormGroup,
  hasFormFieldParseFailure,
  matterActionDateField,
  matterSubpath,
  prefixIntroWithMatterTitle,
  reasonField,
} from '../desk/matter-form.ts'
import {buildCopyOfArchivedLetter} from '../letters/signing.ts'
import {listMatterReferrals} from '../link/link.store.ts'
import {isActiveReferral} from '../link/link.ts'
import {describeMatterCorrectionEffects} from '../matter/consequences.ts'
import {requireMatter} from '../matter/load.ts'
import {listMatterDateProblems} from '../matter/matter.invariants.ts'
import {listMatterNotes, loadPetitioner} from '../matter/matter.store.ts'
import {isWithdrawableNote, matterPath, matterSubject, noteWithdrawalPath} from '../matter/matter.ts'
import {decryptPetitionerIdentity, getIdentityAccessWindowStart} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {validateInternalTexts} from '../petitioner/naming.ts'
import {revealPetitioner} from '../petitioner/petitioner.actions.ts'
import {validateMatterActionDate} from '../report/timeline.store.ts'
import {closeMatter, matterWithdrawal, reopenMatter} from './closing.actions.ts'
import {buildPetitionerLetter, petitionerLetterPart, petitionerLetterTemplate} from './letter.ts'
import {
  addOfficerNote,
  listPetitionerChannels,
  matterNoteWithdrawal,
  notificationCorrection,
  notifyPetitioner,
  recordFeedbackWithNote,
} from './notification.actions.ts'
import {
  matterClosingFields,
  notificationCorrectionFields,
  petitionerFeedbackFields,
  petitionerNotificationFields,
  replyChannelOptions,
  textFieldMessageKeys,
} from './notification.fields.ts'
import {suggestNotificationText} from './notification.page.ts'
import {
  findNotificationForLetter,
  findResultNotification,
  hasRevealedPetitioner,
  listJoinedMatters,
  listNotificationWithCopies,
  listPetitionerNotifications,
} from './notification.store.ts'
import {
  addressedLetterPath,
  getClosingRestrictionMessageKey,
  listAllowedNotificationTypes,
  listClosingOutcomes,
  matterClosingPermission,
  maxMatterTextLength,
  notificationCorrectionPath,
  petitionerLetterPath,
} from './notification.ts'

/**
 * Registers the routes for the archived letter to a petitioner and for its mailing copy. Only the mailing copy shows
 * the name and address.
 */
function letterRoutes(router: Routes, deps: Deps): void {
  router.get(petitionerLetterPath(':id', ':telling'), async (ctx) => {
    const {tellingId, withdrawnOn} = await requirePetitionerLetter(ctx, deps, 'read')
    const since = withdrawnOn ? [{text: translatorFor(ctx)('matter.kind.mistaken'), href: null}] : []
    await showIssuedDocument(ctx, deps, petitionerLetterTemplate, tellingId, {since})
  })
  router.get(
    addressedLetterPath(':id', ':telling'),
    async (ctx, next) => (await showAddressedCopy(ctx, deps)) || next(),
  )
  const form = createMatterFormGroup(router, deps, 'desk')
  form('telling.copy', {
    path: addressedLetterPath(':id', ':telling'),
    load: (ctx) => requirePetitionerLetter(ctx, deps, 'edit'),
    fields: {reason: reasonField},
    values: (_, ctx) => ({reason: translatorFor(ctx)('telling.copy.reason')}),
    version: ({version}) => version,
    page: prefixIntroWithMatterTitle('telling.copy'),
    run: (tx, {id}, input) => revealPetitioner(tx, deps.keys, id, input),
    redirect: (_, {id, tellingId}) => addressedLetterPath(id, tellingId),
    flash: null,
  })
}

async function requirePetitionerLetter(ctx: Ctx, deps: Deps, action: Action<'Matter'>) {
  const matter = await requireMatter(ctx, deps, action)
  const telling = await findNotificationForLetter(deps.db, String(ctx.params.telling))
  if (telling?.matterId !== matter.id || (telling.withdrawnOn && action === 'edit')) throw notFound()
  return {...matter, tellingId: telling.id, withdrawnOn: telling.withdrawnOn}
}

/**
 * Shows the copy of a letter that includes the petitioner's name and address, if the user recently gave a reason to see
 * the petitioner's identity.
 * @returns false if nothing was shown, in which case the user must first be asked for a reason
 */
async function showAddressedCopy(ctx: Ctx, deps: Deps): Promise<boolean> {
  const {db, keys, clock} = deps
  const {id, tellingId} = await requirePetitionerLetter(ctx, deps, 'edit')
  const isRevealed = await hasRevealedPetitioner(
    db,
    id,
    ctx.state.caller.actor.accountId,
    getIdentityAccessWindowStart(clock.now()),
  )
  const identity = isRevealed ? decryptPetitionerIdentity(keys, await loadPetitioner(db, id)) : null
  const drawn = identity && (await buildPetitionerLetter(deps, db, tellingId))
  if (!drawn) return false
  const addressed = {...drawn, model: {...drawn.model, to: identity.name ?? drawn.model.to, address: identity.address}}
  const model = await buildCopyOfArchivedLetter(db, petitionerLetterTemplate.name, tellingId, addressed)
  await showDocument(ctx, deps, petitionerLetterTemplate.view, model)
  return true
}

export function petitionerNotificationRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'matter')
  const at = (name: string) => ({
    path: matterSubpath(':id', name),
    version: ({version}: MatterTable) => version,
    page: prefixIntroWithMatterTitle(name),
  })
  const tellableNow = async (matter: MatterTable) =>
    listAllowedNotificationTypes(matter, (await findResultNotification(deps.db, matter.id)) !== undefined)
  const loadFor = (action: (matter: MatterTable) => Action<'Matter'>) => async (ctx: Ctx) => {
    const matter = await requireMatter(ctx, deps, 'edit')
    if (!can(ctx.state.caller.ability, action(matter), matterSubject, matter)) throw forbidden()
    return matter
  }
  const closable = loadFor(matterClosingPermission)
  const settleable = loadFor(() => 'settle')

  form('telling', {
    ...at('telling'),
    elsewhere: async (matter) => ((await tellableNow(matter)).length > 0 ? null : matterPath(matter.id)),
    fields: petitionerNotificationFields,
    part: petitionerLetterPart(deps, 'onDay', 'letter'),
    async widgets(matter, t) {
      const whats = await tellableNow(matter)
      if (whats.length === 0)
        return {
          ...textOnlyWidgets,
          what: null,
          alone: null,
          toAll: null,
          way: null,
          onDay: null,
          letter: null,
          signer: null,
        }
      const channels = await listPetitionerChannels(deps, deps.db, matter)
      const hasJoined = (await listJoinedMatters(deps.db, matter.id)).length > 0
      const fixed = matter.state === 'answered' && {help: await suggestNotificationText(deps, matter)}
      return {
        what: {options: buildTranslatedOptions(whats, 'matter.told', t).map((option) => ({...option, ...fixed}))},
        words: fixed ? null : {optional: false},
        alone: hasJoined && whats.includes('progress') ? {} : null,
        toAll: hasJoined ? {} : null,
        way: {options: replyChannelOptions(matter, channels, t)},
        ...(!channels.includes('letter') && {letter: null, signer: null}),
      }
    },
    async values(matter) {
      const what = (await tellableNow(matter)).at(matter.state === 'ours' ? 0 : -1)
      return (
        what && {
          what,
          words: await suggestNotificationText(deps, matter),
          way: matter.replyWay,
          onDay: deps.clock.today(),
        }
      )
    },
    run: (tx, {id}, input, {version}) => notifyPetitioner(tx, deps, id, {...input, version}),
  })
  form('asking', {
    ...at('asking'),
    fields: petitionerFeedbackFields,
    run: (tx, {id}, input) => recordFeedbackWithNote(tx, deps, id, input),
  })
  form('closing', {
    ...at('closing'),
    load: closable,
    elsewhere: (matter) => (listClosingOutcomes(matter).length > 0 ? null : matterPath(matter.id)),
    fields: matterClosingFields,
    widgets(matter, t) {
      const options = buildTranslatedOptions(listClosingOutcomes(matter), 'matter.outcome', t)
      if (options.length === 0) return {...textOnlyWidgets, outcome: null, elsewhere: null, closedOn: null}
      if (options.length > 1) return {outcome: {options}}
      return {outcome: {options, help: `closing.problem.${getClosingRestrictionMessageKey(matter)}`}, elsewhere: null}
    },
    run: (tx, {id}, input, {version}) => closeMatter(tx, deps, id, {...input, version}),
  })
  form('reopening', {
    ...at('reopening'),
    load: settleable,
    elsewhere: ({id, state}) => (state === 'closed' ? null : matterPath(id)),
    fields: {
      words: field.textarea(maxMatterTextLength, textFieldMessageKeys('reopening')),
      reopenedOn: matterActionDateField('matter.field.reopenedOn'),
    },
    check: (input, matter) =>
      hasFormFieldParseFailure(input)
        ? validateMatterActionDate({db: deps.db, today: deps.clock.today()}, matter, 'reopenedOn', input.reopenedOn)
        : [],
    run: (tx, {id}, input, {version}) => reopenMatter(tx, deps, id, {...input, version}),
  })
  form('noting', {
    ...at('noting'),
    fields: {
      words: field.textarea(maxMatterTextLength, textFieldMessageKeys('noting')),
      files: field.files({label: 'door.files', accept: buildAcceptAttribute()}),
    },
    check: ({words}, matter) => validateInternalTexts(deps.db, deps.keys, matter, {words}),
    run: (tx, {id}, {words, files}) => addOfficerNote(tx, deps, id, words, files),
  })

  const editable = (ctx: Ctx) => requireMatter(ctx, deps, 'edit')
  const loadNote = createChildEntryLoader(deps, editable, listMatterNotes, 'note')
  const loadTelling = createChildEntryLoader(
    deps,
    editable,
    (db, id) => listPetitionerNotifications(db, [id]),
    'telling',
  )
  form('mistake', {
    path: matterSubpath(':id', 'mistake'),
    load: (ctx) => requireMatter(ctx, deps, 'settle'),
    ...withdrawalForm(deps, matterWithdrawal),
    page: (matter, t) => ({...prefixIntroWithMatterTitle('mistake')(matter, t), grave: true}),
    follows: async (db, {id}, t) => [
      {
        label: t('centreCorrection.openLetters'),
        value: String((await listMatterReferrals(db, id)).filter(isActiveReferral).length),
      },
    ],
  })
  form('centreCorrection', {
    path: noteWithdrawalPath(':id', ':note'),
    async load(ctx: Ctx) {
      const matter = await loadNote(ctx)
      const tellings = await listPetitionerNotifications(deps.db, [matter.id])
      return {...matter, telling: tellings.find(({noteId}) => noteId === matter.entry.id)}
    },
    ...withdrawalForm(deps, matterNoteWithdrawal),
    elsewhere: ({id, entry}) => (isWithdrawableNote(entry.kind) ? null : matterPath(id)),
    page: ({entry, telling}, t) =>
      buildCorrectionFormLabels('withdraw', telling ? 'telling' : 'note', entry.words.slice(0, 200), t),
    follows: async (db, {id, telling}, t) => [
      ...(await describeMatterCorrectionEffects(deps, db, id, t)),
      {
        label: t('centreCorrection.readers'),
        value: telling ? String((await listNotificationWithCopies(db, telling.id)).length) : null,
      },
    ],
  })
  form('centreCorrection', {
    path: notificationCorrectionPath(':id', ':telling'),
    load: loadTelling,
    ...correctionForm(deps, notificationCorrection),
    fields: notificationCorrectionFields,
    adapt: ({entry: {way, what}}) => ({
      // Hide the date field if the petitioner was notified through the public page. Mukda sets that date itself, so it
      // cannot be corrected.
      onDay:
        way === 'page'
          ? null
          : {
              ...boundedActionDateField(null, deps.clock.today()),
              widget: notificationCorrectionFields.onDay.widget,
            },
      ...(way !== 'letter' && {letter: null}),
      ...(what !== 'result' && {helped: null}),
    }),
    check: ({onDay}, {id, entry}) =>
      onDay
        ? listMatterDateProblems({db: deps.db, today: deps.clock.today()}, id, {
            notes: [{id: entry.noteId, kind: 'told', onDay}],
          })
        : [],
    page: ({entry}, t) => buildCorrectionFormLabels('correct', 'tellingDay', t(`matter.told.${entry.what}`), t),
    follows: (db, {id}, t) => describeMatterCorrectionEffects(deps, db, id, t),
  })
  letterRoutes(router, deps)
}

/**
 * Form settings that show just the text field. If someone else has completed the step in the meantime, the user can
 * then still see the text that they typed.
 */
const textOnlyWidgets = {words: {max: maxMatterTextLength, optional: false}}
