import type {DefineAbilities, Role} from '#core'

declare module '#core' {
  interface Permissions {
    /**
     * Permissions on registers of document numbers. `open` is for initial setup: it allows entering the last number
     * that the office issued on paper.
     */
    Register: 'read' | 'edit' | 'open'
  }
}

/** HR edits the registers of its province, and the Chief of the Provincial Office may read them. */
export const abilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account') return
  const editorRoles: Role[] = ['hr-head', 'hr-officer']
  if (has(...editorRoles)) allow(['read', 'edit'], 'Register', {unitId: {$in: provinces(...editorRoles)}})
  if (has('administrator')) allow('open', 'Register')
  if (has('head-of-office')) allow('read', 'Register', {unitId: {$in: provinces('head-of-office')}})
}
