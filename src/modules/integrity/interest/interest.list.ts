// The list of position changes, followed by the other officials who have declared an interest.
import {canSome} from '#core'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {giftTabs} from '../gift/gift.page.ts'
import {getPostChangeProgress, postChangeTones} from './interest.page.ts'
import {interests, postChanges} from './interest.store.ts'
import {interestSubject, interestsPath, officialInterestsPath, postChangePath} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

type Declarant = {
  href: string
  name: string
  change: (PostChangeTable & {progress: keyof typeof postChangeTones}) | null
}

async function listDeclarants({deps: {db}, ability, lang}: ListRequest): Promise<Declarant[]> {
  const changes = await postChanges.all(db, ability).orderBy('effectiveOn', 'desc').orderBy('id').execute()
  const declared = await interests.all(db, ability).where('withdrawnOn', 'is', null).execute()
  const others = new Set(declared.map(({officialId}) => officialId))
  for (const {officialId} of changes) others.delete(officialId)
  const names = await interests.names(db, ['', ...others], lang)
  return [
    ...changes.map((change) => ({
      href: postChangePath(change.id),
      name: change.name,
      change: {...change, progress: getPostChangeProgress(change, declared)},
    })),
    ...[...names].map(([id, name]) => ({href: officialInterestsPath(id), name, change: null})),
  ]
}

function buildColumns({t}: ListRequest): ListColumn<Declarant>[] {
  const ofChange = (name: 'postTaken' | 'postLeft' | 'effectiveOn' | 'declaredOn' | 'naccToldOn') =>
    ({
      name,
      label: t(`postChange.field.${name}`),
      value: ({change}) => change?.[name] ?? notApplicable,
    }) satisfies ListColumn<Declarant>
  const steps = translatedCodes(Object.keys(postChangeTones), 'postChange.stands', t)
  return [
    {name: 'name', label: t('postChange.field.name'), value: (row) => row.name, sortOnly: true},
    {...ofChange('postTaken'), sortOnly: true},
    {...ofChange('postLeft'), sortOnly: true},
    {...ofChange('effectiveOn'), kind: 'day'},
    {
      name: 'state',
      label: t('gift.standing'),
      value: ({change}) => change?.progress ?? 'volunteered',
      order: [...steps.order, 'volunteered'],
      valueLabel: (code) => (code === 'volunteered' ? t('interest.volunteered') : steps.valueLabel(code)),
      tone: ({change}) => (change ? postChangeTones[change.progress] : 'info'),
    },
    {...ofChange('declaredOn'), kind: 'day'},
    {...ofChange('naccToldOn'), kind: 'day'},
  ]
}

export const postChangeList = defineList<Declarant>({
  path: interestsPath,
  title: 'interest.many',
  allows: (ability) => canSome(ability, 'list', interestSubject),
  isGrouped: false,
  exports: false,
  open(request) {
    const {actor, t} = request
    return {
      columns: buildColumns(request),
      shown: ['name', 'postTaken', 'postLeft', 'effectiveOn', 'state'],
      readAll: () => listDeclarants(request),
      href: (row) => row.href,
      page: () => ({
        lead: t('postChange.lead'),
        add: actor.officialId !== null && {label: t('interest.own'), href: officialInterestsPath(actor.officialId)},
        tabs: giftTabs(interestsPath, request).tabs,
        empty: {why: t('postChange.none')},
      }),
    }
  },
})
