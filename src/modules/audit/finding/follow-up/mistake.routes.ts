import type {Deps} from '#core'
import type {Routes} from '#web'
import {correctionReason, field, formGroup, loadById} from '#web'
import {mistakeForm} from '../../mistake-form.ts'
import {wrongFilesForm} from '../../wrong-files-form.ts'
import {findingById, findings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {crumbsFromBoard} from '../finding-forms.ts'
import type {FindingTable} from '../tables.ts'
import {standingSteps} from './follow-up.store.ts'
import {settersOf, withdrawnBy} from './follow-up.ts'
import {withdrawFollowUp} from './mistake.actions.ts'
import {filesFromAgency, removeAgencyFiles} from './wrong-files.actions.ts'

const fields = {
  returned: field.money({zero: true}, {help: true, optional: true}),
  dueOn: field.omissible(field.plannedDay({help: true})),
  reason: correctionReason,
}

export function followUpMistakeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<FindingTable>(router, deps, {messages: 'auditSlip', above: crumbsFromBoard})
  const followable = loadById(deps, findings, 'follow-up')
  form('files', {
    path: `${findingPath(':id')}/agency-files/removal`,
    load: followable,
    ...wrongFilesForm(({id}: FindingTable) => filesFromAgency(deps.db, id)),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => removeAgencyFiles(tx, id, input, version),
  })
  form('mistake', {
    path: `${findingPath(':id')}/follow-ups/:step/mistake`,
    ...mistakeForm({
      load: followable,
      param: 'step',
      entries: async ({id}) => (await standingSteps(deps.db, id)).filter(({kind}) => kind in withdrawnBy),
      describe: ({kind, onDay}, t) => t('auditSlip.dated', {what: t(`followUp.kind.${kind}`), day: onDay}),
    }),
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
    version: (row) => row.version,
    async follows(db, {id}, t) {
      const row = await findingById(db, id)
      return (['lastFollowedUpOn', 'verifiedOn', 'extensionAskedOn', 'dueOn'] as const).map((name) => ({
        label: t(`auditSlip.follows.${name}`),
        value: row?.[name] ? t('auditSlip.day', {day: row[name]}) : null,
      }))
    },
    run: (tx, {id, entry}, input, {version}) => withdrawFollowUp(tx, id, entry.id, {...input, version}),
  })
}
