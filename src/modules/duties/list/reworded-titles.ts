// A new manual for the Integrity and Transparency Assessment (ITA) may reword the titles of checklist items. This file
// pairs old and new items by the similarity of their titles. The user reviews the pairs in a preview.

/**
 * The fields used to match items between an old and a new checklist. `page` names the Mukda-generated page that serves
 * as the item's evidence, and is undefined if not specified.
 */
export type ChecklistItemMatchFields = {code: string; title: string; page?: string | null | undefined}

export type LivePageOption = {value: string; label: string}

const minSimilarity = 0.55
const sameCodeBonus = 0.15
/**
 * The minimum margin by which the best title match must beat the next best in similarity score. A closer result is
 * treated as ambiguous.
 */
const minLead = 0.05

/**
 * Patterns that classify a checklist title as being about statistics, a report or a contact channel. Titles of
 * different classes are never matched. Otherwise nearly identical titles, such as those of a plan and of the report on
 * that plan, would be confused.
 */
const documentTypes = [/สถิติ/, /^(รายงาน|สรุป|ผล)|รายงานผล/, /^(ข้อมูล)?ช่องทาง/]

/** Matches years, punctuation and common words, which are ignored because they say nothing about an item's subject. */
const fillerPattern =
  /ประจำปี(งบประมาณ)?|ปีงบประมาณ|ปีที่ผ่านมา|พ\.ศ\.|รายงาน(ผล)?|ดำเนิน(งาน)?|ปฏิบัติ|หน่วยงาน|ข้อมูล|การ|ความ|และ|ของ|[^\p{L}\p{M}]/gu

function parseTitle(title: string) {
  const subject = title.toLowerCase().replace(fillerPattern, '')
  return {
    type: documentTypes.findIndex((pattern) => pattern.test(title)),
    // Thai has no spaces between words, so titles are compared by their runs of three letters.
    trigrams: new Set(Array.from({length: subject.length - 2}, (_, index) => subject.slice(index, index + 3))),
  }
}

type ParsedTitle = ReturnType<typeof parseTitle>

/** Returns the cosine similarity of two titles, from 0 to 1. */
function compareTitles(one: ParsedTitle, other: ParsedTitle): number {
  const shared = one.type === other.type ? one.trigrams.intersection(other.trigrams).size : 0
  return shared && shared / Math.sqrt(one.trigrams.size * other.trigrams.size)
}

/**
 * Matches the entries of a new checklist to existing items whose titles are worded differently. An entry and an item
 * are paired only if each is clearly the other's best match. An item can also match by the title of its linked live
 * page.
 */
export function matchRewordedTitles<Item extends ChecklistItemMatchFields, Entry extends ChecklistItemMatchFields>(
  items: Item[],
  entries: Entry[],
  pages: LivePageOption[],
) {
  const parsedEntries = entries.map((entry) => ({entry, title: parseTitle(entry.title)}))
  const pairs = items.flatMap((item) => {
    const titles = [item.title, ...pages.filter(({value}) => value === item.page).map(({label}) => label)].map(
      parseTitle,
    )
    return parsedEntries.flatMap(({entry, title}) => {
      if (item.page && entry.page !== undefined && entry.page !== item.page) return []
      const similarity = Math.max(...titles.map((each) => compareTitles(each, title)))
      const score = similarity + (item.code === entry.code ? sameCodeBonus : 0)
      return score >= minSimilarity ? [{item, entry, score}] : []
    })
  })
  pairs.sort((one, other) => other.score - one.score)
  const byItem = Map.groupBy(pairs, ({item}) => item)
  const byEntry = Map.groupBy(pairs, ({entry}) => entry)
  return pairs.filter(({item, entry, score}) =>
    [byItem.get(item), byEntry.get(entry)].every((ranking) => score - (ranking?.[1]?.score ?? 0) >= minLead),
  )
}
