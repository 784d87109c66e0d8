// Recognises an item of ITA's list after a new manual has reworded its title. The keeper checks the result in a preview.

/** `page` is undefined while nobody has stated which generated page the item has. */
export type Titled = {code: string; title: string; page?: string | null | undefined}

export type PageOption = {value: string; label: string}

const minSimilarity = 0.55
const sameCodeBonus = 0.15
/** A match is ambiguous unless its score exceeds that of every rival by this much. */
const minLead = 0.05

/** A plan and its report have almost the same title, as have the procedure, channel and statistics of complaints. */
const documentTypes = [/สถิติ/, /^(รายงาน|สรุป|ผล)|รายงานผล/, /^(ข้อมูล)?ช่องทาง/]

/** Years, punctuation and common words say nothing about an item's subject. */
const filler =
  /ประจำปี(งบประมาณ)?|ปีงบประมาณ|ปีที่ผ่านมา|พ\.ศ\.|รายงาน(ผล)?|ดำเนิน(งาน)?|ปฏิบัติ|หน่วยงาน|ข้อมูล|การ|ความ|และ|ของ|[^\p{L}\p{M}]/gu

function parseTitle(title: string) {
  const subject = title.toLowerCase().replace(filler, '')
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

/** Pairs an entry with an item if each is clearly the other's best match. An item is also known by its page's title. */
export function matchRewordedTitles<Item extends Titled, Entry extends Titled>(
  items: Item[],
  entries: Entry[],
  pages: PageOption[],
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
