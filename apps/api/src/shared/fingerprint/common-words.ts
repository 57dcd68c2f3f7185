/**
 * Words that are common in error messages. A word that is not listed here may be the name of a customer, a host or the
 * like. `message-names.ts` decides that from the words around it.
 */

export const wordSet = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

const grammar = `
  a about above after again against all already also an and another any are as at be because been before behind being
  below between both but by can can't cannot could couldn't did didn't do does doesn't down during each either for from
  had has have if in into is isn't it its least less many may more most much must never no non none nor not nothing now
  of off on once one only or other out outside over own per same should since some something still such than that the
  their there this to too under until up via was we were when where which while with within without would yet you your`;

const conditions = `
  absent active ambiguous bad big blank broken busy concurrent corrupt current dead deadlock dormant due duplicate early
  empty error exception failure false fatal fault forbidden foreign found fraud frozen full gone high idle illegal
  inactive incomplete inconsistent incorrect insufficient internal invalid large late lost low malformed maximum minimum
  mismatch missing negative nil null obsolete offline outage overdue overflow paid panic pending permanent positive
  primary ready remote slow small stale stolen temporary timeout transient true unable unauthorized unavailable
  undefined unexpected unhealthy unique unknown unpaid unprocessable unreachable unsupported upstream valid violation
  wrong zero`;

const actions = `
  abort accept access acquire add allow apply approve archive assert authenticate authorize ban block build call cancel
  capture cast change charge check close commit complete configure conflict connect contain convert copy crash create
  decline decode decrypt delete deliver deny denied dial disable divide download drop encode encrypt exceed execute
  exhaust exist exit expect expire export fail fetch find get got handle hit hold implement import insert invoke kill
  lack load lock lookup match merge move need open owe parse patch pause pay permit post process publish put reach read
  receive refund refuse reject remove render require reserve reset resolve respond retry return revoke run save scan
  select send sent set ship sign start stop store support suspend sync throttle try update upload use validate verify
  wait write`;

const things = `
  account address age amount argument array attachment attempt attribute authentication authorization balance bank batch
  billing body booking broker bucket buffer cache card carrier cart certificate channel character checksum city class
  client code column command company config configuration connection constraint contact content context contract count
  country coupon credential credit currency customer data database date deadline delivery device directory discount disk
  division document domain email endpoint entity entry event field file folder format function fund gateway handler
  handshake header host id image index input integer inventory invoice item job key label lease ledger length licence
  license limit line link list login mail mailbox maintenance mandate media member memory merchant message method model
  module name network node number object operation order organisation organization output owner page parameter parcel
  partner password path payload payment payout peer permission phone pipe plan pod policy pool port postcode
  precondition price product profile property protocol provider proxy quantity query queue quota range rate reason
  receipt receiver recipient record reference region relay replica report request resource response result role route
  row schema scope secret sender sequence server service session shipment shop signature size socket source space state
  statement status stock storage stream street string subject subscription supplier surname syntax table target task tax
  template tenant text thread ticket time timestamp title token topic total transaction transfer type user username
  validation value vendor version voucher wallet warehouse webhook weight worker workspace zip zone`;

const technologies = `
  api bic cpu crm csv cvc cvv db dns eof ftp grpc html http iban io ip json jwt kafka ldap mysql oom pdf postgres redis
  rpc sftp sku sms smtp sql ssh ssl tcp tls udp uri url uuid vat xml yaml`;

const commonWords = wordSet([grammar, conditions, actions, things, technologies].join(' '));

/** Whether a word is common in error messages. Its plural and its participles count too. */
export const isCommonWord = (word: string): boolean => {
  const lower = word.toLowerCase();
  if (commonWords.has(lower)) return true;
  const stem = lower.replace(/(?<=.{3})(?:e?s|ed|ing)$/, '');
  return (
    stem !== lower && [stem, `${stem}e`, stem.replace(/(.)\1$/, '$1')].some((form) => commonWords.has(form))
  );
};
