-- An expression: the time after which jobs of wanted.state are old, unless their handler has set one. It is null for
-- dead letters while open ones stay. Expects retention, the row of the function retentions.
case
  when wanted.state = 'cancelled' then retention.cancelled
  when wanted.state <> 'failed' then retention.succeeded
  when retention.open_letters_expire then retention.failed
end
