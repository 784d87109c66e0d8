import {canSome, type Deps, isDuplicateKeyError, loadRecordEvents, type ReasonOnlyInput, translator} from '#core'
import {forbidden, invalidField} from '#lib'
import {scheduleJob} from '#services/jobs'
import {isMailEnabled, mailAddressField, queueMail} from '#services/mail'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  pageHead,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {sealTrail} from './seal.actions.ts'
import {type TrailVerificationSummary, trailVerificationMessage} from './seal.jobs.ts'
import {
  findNewestTrailSeal,
  listSealRecipients,
  sealRecipients,
  sealsPath,
  trailVerificationSubject,
  verifyTrailJob,
} from './seal.store.ts'
import {formatShortTrailSeal, maxSealTextLength, parseSealReference, sealFileName, serialiseTrailSeal} from './seal.ts'
import {isKnownSeal} from './verify.ts'

const recipientPath = (id: string) => `${sealsPath}/recipients/${id}`

function requireReader({state: {caller}}: Ctx) {
  if (!canSome(caller.ability, 'read', 'Seal')) throw forbidden()
  return caller
}

async function sealsPage(ctx: Ctx, deps: Deps) {
  const {ability} = requireReader(ctx)
  const t = translatorFor(ctx)
  const seal = await findNewestTrailSeal(deps.db)
  const [last] = await loadRecordEvents(
    deps.db,
    trailVerificationSubject.subject,
    trailVerificationSubject.subjectId,
    1,
  )
  const verified = last?.payload?.after as TrailVerificationSummary | undefined
  const mayName = canSome(ability, 'edit', 'SealRecipient')
  return {
    ...pageHead(t('seal.title'), {label: t('trail.title'), href: '/trail'}),
    seal: seal ? {sealedAt: seal.sealedAt, since: seal.since, line: formatShortTrailSeal(seal)} : null,
    verification:
      last && verified
        ? {
            at: last.at,
            tone: verified.problems === 0 ? 'good' : 'attention',
            title: t(trailVerificationMessage(verified).key, trailVerificationMessage(verified).values),
            text: verified.problems === 0 ? null : t('seal.whatToDo'),
            items: verified.differences.map((each) => {
              const [problem, event] = each.split(' ')
              return {text: `${event}: ${t(`trail.problem.${problem}`)}`, href: null}
            }),
          }
        : null,
    hasMail: isMailEnabled(deps),
    add: mayName ? recipientPath('new') : null,
    recipients: (await listSealRecipients(deps.db)).map(({id, name, address, namedIn, namedOn}) => ({
      name,
      address,
      namedIn,
      namedOn,
      remove: mayName ? `${recipientPath(id)}/removal` : null,
    })),
  }
}

const recipientWithdrawal = sealRecipients.withdrawal({
  action: 'edit',
  version: 'none',
  async apply(tx, recipient, {reason}: ReasonOnlyInput, {deps}) {
    await sealRecipients.remove(tx, recipient, 'removed', {reason})
    // Tell the recipient that they will no longer be emailed the audit trail's seals (signed checkpoints). Someone who
    // plans to tamper with the trail would first remove the recipients, so a removal must not go unnoticed.
    const t = translator('th')
    const text = t('seal.mail.removed', {name: tx.actor.name})
    if (isMailEnabled(deps))
      await queueMail(tx, deps, {to: {address: recipient.address}, subject: t('seal.mail.subjectRemoved'), text})
  },
})

export function sealRoutes(router: Routes, deps: Deps): void {
  router.get(sealsPath, async (ctx) => show(ctx, deps, 'seals/index', await sealsPage(ctx, deps)))
  const form = formGroup(router, deps, {messages: 'seal', above: (_, t) => [{label: t('seal.title'), href: sealsPath}]})
  router.get(`${sealsPath}/newest.txt`, async (ctx) => {
    requireReader(ctx)
    const seal = (await findNewestTrailSeal(deps.db)) ?? (await sealTrail(deps))
    ctx.attachment(sealFileName(seal))
    ctx.body = serialiseTrailSeal(seal)
  })
  form('verify', {
    path: `${sealsPath}/verification`,
    load: requireReader,
    fields: {seal: field.textarea(maxSealTextLength, {optional: true, rows: 8, help: true})},
    async check({seal}) {
      if (!seal) return []
      const reference = parseSealReference(seal)
      if (!reference) return [buildFieldError('seal', 'seal.problem.unreadable')]
      return (await isKnownSeal(deps.db, reference)) ? [] : [buildFieldError('seal', 'seal.problem.unknown')]
    },
    async handle({actor: {accountId}}, {seal}) {
      return {
        seal,
        job: await scheduleJob(deps.db, {kind: verifyTrailJob, accountId, slot: `verify trail ${accountId}`}),
      }
    },
    redirect: ({job}) => `/jobs/${job}`,
    flash: ({seal}) => (seal ? 'seal.form.verify.said' : null),
  })
  form('add', {
    path: recipientPath('new'),
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'edit', 'SealRecipient')) throw forbidden()
      return {isGovernor: canSome(caller.ability, 'name', 'SealRecipient')}
    },
    fields: {
      name: field.text(200, {help: true}),
      address: mailAddressField,
      namedIn: field.text(200, {optional: true}),
      namedOn: field.actDay(),
    },
    adapt: ({isGovernor}) => (isGovernor ? {} : {namedIn: field.text(200)}),
    suggest: () => ({namedOn: deps.clock.today()}),
    check: ({namedOn}) =>
      namedOn && namedOn > deps.clock.today() ? [buildFieldError('namedOn', 'seal.problem.future')] : [],
    run: (tx, _, input) =>
      sealRecipients.add(tx, 'edit', input).catch((error) => {
        throw isDuplicateKeyError(error) ? invalidField('address', 'seal.problem.twice') : error
      }),
    created: true,
  })
  form('remove', {
    path: `${recipientPath(':id')}/removal`,
    load: createRecordByIdLoader(deps, sealRecipients, 'edit'),
    ...withdrawalForm(deps, recipientWithdrawal),
    lead: ({name}) => ({name}),
    fields: {reason: field.textarea(1000, {rows: 2})},
  })
}
