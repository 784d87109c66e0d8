// Compares a Thai name with a name in Latin letters. People spell their names as they like (Malee, Mali), so each Thai
// letter stands for several spellings.

/** Parses entries such as `ขคฆ=kh,k`. An empty spelling means that the letter can be silent. */
const parseSpellings = (table: string) =>
  new Map(
    table.split(/\s+/).flatMap((entry) => {
      const [letters = '', spellings = ''] = entry.split('=')
      return [...letters].map((letter) => [letter, spellings.split(',')] as const)
    }),
  )

const consonants = parseSpellings(
  `ก=k,g,ck,kk ขฃคฅฆ=kh,k,c,kkh,ck ง=ng จ=ch,j,t,tch ฉชฌ=ch,sh,j,t,tch,d ซ=s,z,t ศษส=s,sh,t,ts,ss ญ=y,n,ny ฎด=d,t,dd
  ฏต=t,d,tt,th ฐฑฒถทธ=th,t,tth,tt ณน=n,nn บ=b,p,bb ป=p,b,pp ผพภ=ph,p,b,bh,pph,pp ฝฟ=f,p ม=m,mm ย=y,i,iy,ya,
  ร=r,ra,n,rn,l, ฤ=ri,rue,ru,roe ลฬ=l,n,ll,nl ว=w,v,u,o,ua,uo, หฮ=h อ=o,or,aw,`,
)
const vowels = parseSpellings('ะั=a,u,ah,ar า=a,aa,ar,ah ำ=am,um ิี=i,ee,y,ie ึื=ue,u,eu ุู=u,oo,ou')
/** The vowels that are written before their consonant or pair of consonants, and spoken after it. */
const leadingVowels = parseSpellings('เ=e,a,ae,ay,ei,oe,er,ea,ia,ua,uea,eu,ao,ow,o แ=ae,a,e โ=o,oh ไใ=ai,i,y,ay')
const unwrittenVowels = ['', 'a', 'o', 'or', 'u']

/** Yields the possible spellings of each sound of a Thai word in turn. */
function* listSounds(word: string): Generator<readonly string[]> {
  let leading = {spellings: [] as readonly string[], reach: 0}
  for (const [at, letter] of [...word].entries()) {
    const rest = word.slice(at + 1)
    const consonant = consonants.get(letter)
    const vowel = vowels.get(letter)
    const before = leadingVowels.get(letter)
    if (before) leading = {spellings: before, reach: 2}
    // A sign can be part of a compound vowel (เสริฐ, บัว), or be silent at the end of a word (ชาติ).
    const isCompound = leading.spellings.length > 0 && /[ะาิีื]/.test(letter)
    if (vowel) yield isCompound || /^(?:ัว|[ิุ](?:์|$))/.test(letter + rest) ? [...vowel, ''] : vowel
    if (!consonant) continue
    if (leading.reach-- <= 0) leading.spellings = []
    const isSilent = /^(?:[รณิุ]?์)/.test(rest) || /^ห[งญนมยรลว]/.test(letter + rest) || rest.startsWith(letter)
    yield isSilent ? [...consonant, ''] : consonant
    if (leading.spellings.length > 0) yield [...leading.spellings, '']
    else if (!vowels.has(rest[0] ?? '')) yield unwrittenVowels
  }
}

/** Whether a word in Latin letters is a plausible spelling of a Thai word. */
export function isRomanisationOf(latin: string, thai: string): boolean {
  const letters = latin.toLowerCase().replace(/[^a-z]/g, '')
  let positions = [0]
  for (const spellings of listSounds(thai)) {
    const next = positions.flatMap((at) =>
      spellings.flatMap((each) => (letters.startsWith(each, at) ? at + each.length : [])),
    )
    if (next.length === 0) return false
    positions = [...new Set(next)]
  }
  return letters !== '' && positions.includes(letters.length)
}
