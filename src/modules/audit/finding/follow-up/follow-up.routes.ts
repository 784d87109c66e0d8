import {type Action, can, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, type Message, notFound, Refusal} from '#lib'
import {uploadsOf} from '#services/files'
import {type Day, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
} from '#web'
import {readForm} from '#web/fields'
import {evidenceField} from '../../auditee/finding-form.page.ts'
import {type PageReader, readerOf} from '../../reader.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {closeFinding, decideExtension, recordFollowUp, reopenFinding, verifyFinding} from './follow-up.actions.ts'
import {type FindingRow, findingFor, followUpsOf, hasEvidence} from './follow-up.store.ts'
import {closure, extensionDecision, followedUp, isFollowedUp, notHeard, reopening, verification} from './follow-up.ts'

type FollowUpAction = {
  /** The last part of the address. */
  end: 'follow-ups' | 'extension' | 'verification' | 'closure' | 'reopening'
  action: Action<'Finding'>
  /** Why the form does not open, if submitting it could not succeed. */
  blocked(finding: FindingRow, today: Day): Message | null
  /** `hasFiles`: the agency has sent evidence already. */
  fields(finding: FindingRow, reader: PageReader, hasFiles: boolean): FieldDefinition[]
  act(tx: Tx, id: string, ctx: Ctx): Promise<unknown>
}

const because = (key: string): Message => ({key: `followUp.problem.${key}`})
const notOpen = (finding: FindingRow) => (isFollowedUp(finding) ? null : because('notOpen'))
const words = (end: FollowUpAction['end'], max = 4000): FieldDefinition => ({
  name: 'words',
  kind: 'textarea',
  label: `followUp.form.${end}.words`,
  max,
})
const onDay: FieldDefinition = {name: 'onDay', kind: 'date', label: 'followUp.form.onDay'}
const returned = ({toReturn}: FindingRow): FieldDefinition[] =>
  toReturn === null
    ? []
    : [
        {
          name: 'returned',
          kind: 'money',
          label: 'followUp.form.returned',
          help: 'followUp.form.returnedHelp',
          optional: true,
        },
      ]
const choice = (end: FollowUpAction['end'], values: readonly string[], {t}: PageReader): FieldDefinition => ({
  name: 'outcome',
  kind: 'radios',
  label: `followUp.form.${end}.outcome`,
  options: values.map((value) => ({value, label: t(`followUp.outcome.${value}`)})),
})

const ways: FollowUpAction[] = [
  {
    end: 'follow-ups',
    action: 'follow-up',
    blocked: notOpen,
    fields: (finding) => [onDay, words('follow-ups', 8000), ...returned(finding)],
    act: (tx, id, ctx) => recordFollowUp(tx, id, readForm(followedUp, ctx.state.body)),
  },
  {
    end: 'extension',
    action: 'extend',
    blocked: (finding) => notOpen(finding) ?? (finding.extensionAskedOn === null ? because('noExtensionAsked') : null),
    fields: (_finding, reader) => [
      choice('extension', ['grant', 'refuse'], reader),
      {
        name: 'newDueOn',
        kind: 'date',
        label: 'followUp.form.extension.newDueOn',
        help: 'followUp.form.extension.newDueOnHelp',
        optional: true,
      },
      words('extension'),
    ],
    act: (tx, id, ctx) => decideExtension(tx, id, readForm(extensionDecision, ctx.state.body)),
  },
  {
    end: 'verification',
    action: 'verify',
    blocked: (finding, today) => notOpen(finding) ?? notHeard(finding, today),
    fields: (finding, reader, hasFiles) => [
      choice('verification', ['verified', 'not-verified'], reader),
      onDay,
      words('verification', 8000),
      ...returned(finding),
      hasFiles ? evidenceField : {...evidenceField, optional: false, help: 'followUp.form.verification.filesNeeded'},
    ],
    act: (tx, id, ctx) => verifyFinding(tx, id, readForm(verification, ctx.state.body), uploadsOf(ctx.state.uploads)),
  },
  {
    end: 'closure',
    action: 'close',
    blocked: (finding, today) =>
      notOpen(finding) ?? notHeard(finding, today) ?? (finding.verifiedOn === null ? because('notVerified') : null),
    fields: () => [words('closure')],
    act: (tx, id, ctx) => closeFinding(tx, id, readForm(closure, ctx.state.body)),
  },
  {
    end: 'reopening',
    action: 'close',
    blocked: ({state, engagementState}) => {
      if (state !== 'closed') return because('notClosed')
      return engagementState === 'closed' ? because('engagementClosed') : null
    },
    fields: () => [words('reopening')],
    act: (tx, id, ctx) => reopenFinding(tx, id, readForm(reopening, ctx.state.body)),
  },
]

/** What auditors can do about an issued finding, each on its own page. */
export function followUpRoutes(router: Routes, deps: Deps): void {
  for (const way of ways)
    formRoute(router, {
      path: `${findingsPath}/:id/${way.end}`,
      show: (ctx, formState) => showWay(ctx, deps, way, formState),
      submit: (ctx) => submitWay(ctx, deps, way),
    })
}

async function findingOf(ctx: Ctx, deps: Deps): Promise<FindingRow> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await findingFor(deps.db, ctx.state.caller.ability, 'inspect', id) : undefined
  if (!row) throw notFound()
  return row
}

async function showWay(ctx: Ctx, deps: Deps, way: FollowUpAction, formState: FormState): Promise<void> {
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  if (!can(reader.ability, way.action, 'Finding', finding)) throw forbidden()
  const blocked = formState.values === null ? way.blocked(finding, reader.today) : null
  if (blocked) throw new Refusal('conflict', blocked)
  const {lang, t, today} = reader
  const back = findingPath(finding.id)
  const steps = await followUpsOf(deps.db, finding.id)
  const asked = steps.findLast(({kind}) => kind === 'extension-asked')
  const page = formPage(
    {
      title: t(`followUp.form.${way.end}.title`),
      lead: t(`followUp.form.${way.end}.lead`, {title: finding.title, agency: finding.agencyName}),
      verb: t(`followUp.form.${way.end}.submit`),
      above: [
        {label: t('followUp.board.title'), href: findingsPath},
        {label: finding.title, href: back},
      ],
      action: `${back}/${way.end}`,
      back,
      version: finding.version,
    },
    way.fields(finding, reader, await hasEvidence(deps.db, finding.id)),
    formState,
    t,
    {
      onDay: formatDay(today, lang, 'numeric'),
      newDueOn: asked?.newDueOn ? formatDay(asked.newDueOn, lang, 'numeric') : '',
    },
  )
  show(ctx, deps, 'form', page, formState.status)
}

async function submitWay(ctx: Ctx, deps: Deps, way: FollowUpAction): Promise<Done> {
  const {id} = await findingOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await way.act(tx, id, ctx)
    return findingPath(id)
  })
  return {location, flash: {key: `followUp.form.${way.end}.said`}}
}
