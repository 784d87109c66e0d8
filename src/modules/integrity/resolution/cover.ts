import {docketAddress} from '../docket/docket.ts'
import type {Section} from '../docket/section.ts'

export const coverAddress = (id: string): string => `${docketAddress(id)}/cover`

export const coverSection: Section = async ({opened}) => ({
  view: 'integrity/resolution/_cover',
  model: {href: coverAddress(opened.docket.id)},
})
