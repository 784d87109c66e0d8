import type {Deps, Reader} from '#core'
import type {Routes} from '#web'
import {correctionReason, field, formGroup, loadById, loadEntry, withdrawalForm} from '#web'
import {wrongFilesForm} from '../../wrong-files-form.ts'
import {findingById, findings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {crumbsFromBoard} from '../finding-forms.ts'
import type {FindingTable} from '../tables.ts'
import {standingSteps} from './follow-up.store.ts'
import {settersOf, withdrawnBy} from './follow-up.ts'
import {followUpWithdrawal} from './withdrawal.actions.ts'
import {filesFromAgency, removeAgencyFiles} from './wrong-files.actions.ts'

const fields = {
  returned: field.money({zero: true}, {help: true, optional: true}),
  dueOn: field.omissible(field.plannedDay({help: true})),
  reason: correctionReason,
}

const withdrawableSteps = async (db: Reader, findingId: string) =>
  (await standingSteps(db, findingId)).filter(({kind}) => kind in withdrawnBy)

export function followUpWithdrawalRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<FindingTable>(router, deps, {messages: 'auditCorrection', above: crumbsFromBoard})
  const followable = loadById(deps, findings, 'follow-up')
  form('files', {
    path: `${findingPath(':id')}/agency-files/removal`,
    load: followable,
    ...wrongFilesForm(({id}: FindingTable) => filesFromAgency(deps.db, id)),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => removeAgencyFiles(tx, id, input, version),
  })
  const loadStep = loadEntry(deps, followable, withdrawableSteps, 'step')
  form('withdrawal', {
    path: `${findingPath(':id')}/follow-ups/:step/mistake`,
    load: loadStep,
    ...withdrawalForm(deps, followUpWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({what: t('auditCorrection.dated', {what: t(`followUp.kind.${entry.kind}`), day: entry.onDay})}),
    fields,
    async adapt({id, entry}) {
      const {returned, dueOn} = settersOf(await standingSteps(deps.db, id))
      return {...(returned?.id !== entry.id && {returned: null}), ...(dueOn?.id !== entry.id && {dueOn: null})}
    },
    async suggest({id, entry}) {
      const earlier = settersOf((await standingSteps(deps.db, id)).filter((step) => step.id !== entry.id))
      return {
        returned: earlier.returned?.returned ?? entry.wasReturned,
        dueOn: earlier.dueOn?.newDueOn ?? entry.wasDueOn,
      }
    },
    async follows(db, {id}, t) {
      const row = await findingById(db, id)
      return (['lastFollowedUpOn', 'verifiedOn', 'extensionAskedOn', 'dueOn'] as const).map((name) => ({
        label: t(`auditCorrection.follows.${name}`),
        value: row?.[name] ? t('auditCorrection.day', {day: row[name]}) : null,
      }))
    },
  })
}
