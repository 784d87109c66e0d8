import {docketPath} from '../docket/docket.ts'
import type {Section} from '../docket/section.ts'

export const coverPath = (id: string): string => `${docketPath(id)}/cover`

export const coverSection: Section = async ({opened}) => ({
  view: 'integrity/resolution/_cover',
  model: {href: coverPath(opened.docket.id)},
})
