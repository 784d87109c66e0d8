import {type Ability, type Action, canSome, type Translate} from '#core'
import {centreHomePath, matterSubject} from '../matter/matter.ts'

/** Maps each page of the centre to the permission on matters that a user needs to open the page. */
const pages: Record<string, Action<'Matter'>> = {
  desk: 'know',
  matters: 'know',
  links: 'read',
  permissions: 'read',
  mobile: 'read',
  reports: 'read',
  outside: 'edit',
}

/** Builds the centre's navigation for the `tabs` partial. `current` is the path of the current page. */
export const centreTabs = (ability: Ability, current: string, t: Translate) =>
  Object.entries(pages)
    .filter(([, action]) => canSome(ability, action, matterSubject))
    .map(([name]) => {
      const href = name === 'desk' ? centreHomePath : `${centreHomePath}/${name}`
      return {label: t(`desk.tab.${name}`), href, current: href === current}
    })
