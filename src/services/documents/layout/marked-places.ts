import {type DocumentElement, getNodeText} from '../elements.ts'

/** Lists the instructions of the places that a wording leaves to the office, such as '…… (ระบุบทบัญญัติ)'. */
export const listBlankMarkedPlaces = (main: DocumentElement): string[] => [
  ...new Set(Array.from(getNodeText(main).matchAll(/[.…]{2}\s*\((ระบุ[^()]{0,120})\)/g), ([, what = '']) => what)),
]
