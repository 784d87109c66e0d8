// Reassigns the tasks that are ticked in a list, and reminds their owners.
import {type Ability, can, canSome, type Tx} from '#core'
import {invalid} from '#lib'
import {findDepartedOfficialIds} from '#modules/personnel'
import {type BulkContext, defineBulkAction} from '#services/lists'
import {planReminders} from '#services/reminders'
import {field} from '#web'
import {buildFieldError} from '#web/fields'
import {listOfficialAccounts, listTaskOwnerAccounts} from '../assignment/assignment.store.ts'
import {
  isOwnerKnownUnitOrOfficial,
  resolutionTaskKey,
  resolutionTaskSubject,
  truncateToOneLine,
} from '../assignment/assignment.ts'
import {createTaskOwnersResolver, isSameOwner, listOpenProvinceUnits, type TaskOwner} from '../assignment/owner.ts'
import {resolutionTasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {changeTaskOwner, listItemsConcerningOwner, taskCorrectionFields} from './register.actions.ts'
import {
  listTasksOfSameResolutions,
  listVisibleTasksByIds,
  lockResolutionTasks,
  type ResolutionTaskRow as Row,
} from './register.store.ts'
import {isSecretMatter, resolutionTasksPath} from './register.ts'

const onTasks = {
  kind: resolutionTaskSubject,
  listPath: resolutionTasksPath,
  allows: (ability: Ability) => canSome(ability, 'edit', resolutionSubject),
  load: ({db, ability}: BulkContext, ids: string[]) => listVisibleTasksByIds(db, ability, ids),
  describe: (row: Row, {t}: BulkContext) => ({
    name: isSecretMatter(row) ? t('assignment.secretTask') : truncateToOneLine(row.what),
    under: `${row.who} · ${row.committeeName}`,
  }),
}

/** Returns the message key of the reason why the user can neither reassign a task nor remind of it. */
const findBlocker = (ability: Ability, row: Row) =>
  !can(ability, 'edit', resolutionSubject, row) ? 'refusal.forbidden' : row.doneOn && 'resolutions.bulk.done'

const fields = {
  who: field.text(240, {label: 'resolution.task.who', help: 'resolutions.bulk.whoHelp'}),
  reason: taskCorrectionFields.reason,
}

/** Loads the current owners of each task, by `resolutionTaskKey`. */
const loadOwnersByTask = async ({db}: BulkContext, rows: readonly Row[]): Promise<Map<string, TaskOwner[]>> =>
  Map.groupBy(await listTasksOfSameResolutions(db, rows), resolutionTaskKey)

/** @throws Refusal invalid: the text names several owners, or an official who has left */
async function resolveOwner({db, today}: BulkContext, unitId: string, who: string) {
  const {owners, problems} = await (await createTaskOwnersResolver(db, unitId))(who)
  const [owner] = owners
  if (problems.length > 0) throw invalid(problems)
  if (!owner || owners.length > 1) throw invalid([buildFieldError('who', 'resolutions.bulk.oneOwner')])
  const officialId = owner.ownerOfficialId
  if (officialId && (await findDepartedOfficialIds(db, [officialId], today)).size > 0)
    throw invalid([buildFieldError('who', 'resolutions.bulk.hasLeft', {name: owner.who})])
  return {...owner, groupName: null}
}

async function listConcernedItems({db, today}: BulkContext, {ownerOfficialId: officialId}: TaskOwner, rows: Row[]) {
  if (!officialId) return []
  const [account] = await listOfficialAccounts(db, officialId)
  const itemIds = [...new Set(rows.map(({itemId}) => itemId))]
  return listItemsConcerningOwner(db, {accountId: account?.accountId ?? null, officialId}, itemIds, today)
}

const assignTasks = defineBulkAction<Row, typeof fields>({
  ...onTasks,
  path: `${resolutionTasksPath}/selection/assignment`,
  messages: 'resolutions.bulk',
  async load(context, ids) {
    if (context.tx) await lockResolutionTasks(context.tx.db, ids)
    return onTasks.load(context, ids)
  },
  fields,
  async widgets(context, rows) {
    const open = rows.filter((row) => !findBlocker(context.ability, row))
    const owners = await loadOwnersByTask(context, open)
    const units = open[0] ? await listOpenProvinceUnits(context.db, open[0].unitId) : []
    const lacksSomeTask = ({id}: {id: string}) =>
      open.some((row) => !owners.get(resolutionTaskKey(row))?.some(({ownerUnitId}) => ownerUnitId === id))
    return {who: {suggestions: units.filter(lacksSomeTask).map(({label}) => label)}}
  },
  async plan(context, rows, {who, reason}) {
    const {ability, t} = context
    const owners = await loadOwnersByTask(context, rows)
    const planned: {row: Row; owner: TaskOwner; refusal: string | null}[] = []
    for (const [unitId, some] of Map.groupBy(rows, (row) => row.unitId)) {
      const owner = await resolveOwner(context, unitId, who)
      const concerned = new Set(await listConcernedItems(context, owner, some))
      for (const row of some) {
        const current = owners.get(resolutionTaskKey(row)) ?? []
        // A name that was stored as plain text may have become known since.
        const isRecognised =
          isOwnerKnownUnitOrOfficial(owner) && !isOwnerKnownUnitOrOfficial(row) && row.who === owner.who
        const refusal =
          findBlocker(ability, row) ||
          (!isRecognised && current.some((each) => isSameOwner(each, owner)) && 'resolutions.problem.hasTask') ||
          (concerned.has(row.itemId) && 'resolutions.problem.concernsOwner') ||
          null
        if (!refusal) current.push(owner)
        planned.push({row, owner, refusal})
      }
    }
    return {
      outcomes: planned.map(({row, owner, refusal}) => ({
        id: row.id,
        change: `${row.who} → ${owner.who}`,
        warnings: [
          ...(isOwnerKnownUnitOrOfficial(owner) ? [] : [t('assignment.reach.nobody')]),
          ...(row.outcome === null ? [] : [t('resolutions.bulk.inheritsReport', {name: row.who})]),
        ],
        refusals: refusal ? [t(refusal)] : [],
      })),
      async write(tx) {
        for (const {row, owner, refusal} of planned) if (!refusal) await changeTaskOwner(tx, row.id, owner, reason)
      },
    }
  },
})

const remindOfTasks = defineBulkAction<Row, Record<never, never>>({
  ...onTasks,
  path: `${resolutionTasksPath}/selection/reminder`,
  messages: 'reminder.bulk',
  async plan(context, rows) {
    const accounts = new Map<string | null, ReturnType<typeof listTaskOwnerAccounts>>()
    const targets = await Array.fromAsync(rows, async (row) => {
      const blocker = findBlocker(context.ability, row)
      const ownerId = row.ownerUnitId ?? row.ownerOfficialId
      const people = await accounts.getOrInsertComputed(ownerId, () =>
        listTaskOwnerAccounts({...context.deps, db: context.db}, row),
      )
      return {
        id: row.id,
        refusals: blocker ? [context.t(blocker)] : [],
        accountIds: people.flatMap(({accountId}) => accountId ?? []),
        recordEvent: (tx: Tx, {after}: {after?: object}) =>
          resolutionTasks.tell(tx, row, 'task-reminded', {after: {what: row.what, name: row.who, ...after}}),
      }
    })
    return planReminders(context, onTasks.kind, targets)
  },
})

export const bulkActions = [assignTasks, remindOfTasks]
