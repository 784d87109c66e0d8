import {type DocumentElement, newElement, replaceElements} from '../elements.ts'

/** A position longer than the plain 'รองผู้ว่าราชการจังหวัด' may not fit on one line with the capacity. */
const longLine = /^(.{23,} )((?:ปฏิบัติ|รักษา)ราชการแทน|รักษาการในตำแหน่ง)$/

/** Makes a long line of a signature block break before the signer's capacity, and never between its words. */
export const withUnbrokenCapacity = (block: DocumentElement): DocumentElement =>
  replaceElements(block, (line) => [
    {
      ...line,
      children: line.children.flatMap((child) => {
        const [, position, capacity] = (typeof child === 'string' && longLine.exec(child)) || []
        return position && capacity ? [position, newElement('span', 'nowrap', capacity)] : [child]
      }),
    },
  ])
