import {docketPath} from '../docket/docket.ts'
import type {DocketSection} from '../docket/section.ts'

export const docketCoverPath = (id: string): string => `${docketPath(id)}/cover`

export const docketCoverSection: DocketSection = async ({opened}) => ({
  view: 'integrity/resolution/_cover',
  model: {href: docketCoverPath(opened.docket.id)},
})
